import pytest


@pytest.fixture
def template(sim):
    """Creates the project of `new-node server`. Returns a function that replaces a text, which must occur once, in one of its files."""
    sim.run("new-node server sample")

    def edit(name, old, new):
        path = sim.work / "sample" / name
        text = path.read_text()
        assert text.count(old) == 1, f"{name} has '{old}' {text.count(old)} times"
        path.write_text(text.replace(old, new))

    return edit
