// `halab grade` for node.js: plays labs in WebAssembly, to compare their verdicts with the desktop's
// (tests/web/labs_test.cpp).

#include "cli/commands.h"
#include "common/own_labs.h"
#include "common/terminal.h"

int main(int argc, char** argv)
{
    // Without it the settings are asked for the folder, and Qt looks for those in a browser.
    qputenv(halab::app::ownLabsVariable, "/no-own-labs");
    halab::app::terminal::begin();
    return halab::app::terminal::finish(halab::app::gradeLabs({argv + 1, argv + argc}));
}
