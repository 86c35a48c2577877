/* page_template.h - pages as texts, with their styles and scripts, which the build makes. */
#ifndef PAGE_TEMPLATE_H
#define PAGE_TEMPLATE_H

extern const char page_template[];     /* reports/viewer */
extern const char gallery_template[];  /* reports/viewer: the page that lists others */
extern const char campaign_template[]; /* reports/viewer: the overview of a campaign */
extern const char play_template[];     /* reports/play */

#endif
