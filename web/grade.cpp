// `halab grade` for Node.js. It runs labs in WebAssembly, so that tests/web/labs_test.cpp can compare the results with
// those of the desktop build.

#include "cli/commands.h"
#include "common/labs/user_labs.h"
#include "common/terminal.h"
#include "lint/lab_linter.h"

/// Replaces the function of Emscripten, which under Node.js takes even a pipe for a terminal, and then throws when
/// asked for its width.
extern "C" int isatty(int /*descriptor*/) { return 0; }

int main(int argc, char** argv)
{
    halab::lint::passLinterToLabs();
    // Without this variable, the path of the user's labs folder is read from the settings. In WebAssembly, Qt's
    // settings need a browser.
    qputenv(halab::app::userLabsEnvVariable, "/no-own-labs");
    halab::app::terminal::initialize();
    return halab::app::terminal::finish(halab::app::gradeLabs({argv + 1, argv + argc}));
}
