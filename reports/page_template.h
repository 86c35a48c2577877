/* page_template.h - pages as texts, with their styles and scripts, which the build makes. */
#ifndef PAGE_TEMPLATE_H
#define PAGE_TEMPLATE_H

extern const unsigned char page_template[];     /* reports/viewer */
extern const unsigned char gallery_template[];  /* reports/viewer: the page that lists others */
extern const unsigned char campaign_template[]; /* reports/viewer: the overview of a campaign */
extern const unsigned char play_template[];     /* reports/play */

#endif
