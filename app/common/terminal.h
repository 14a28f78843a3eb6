#pragma once

// All terminal output goes through these functions: results of subcommands, errors and help pages.
//
// External text (alert names, responses of receivers, lab titles) is untrusted. Control characters are escaped with
// base/display_escape.h, and an embedded newline cannot forge an output line. Write errors are tracked, because a
// program whose output was lost has not succeeded.
//
// On a terminal, long lines are wrapped between words. Pipes and files get them unchanged.

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace halab::app::terminal {

/// Prepares the standard streams; call it first in main(). Makes a closed pipe (`| head -1`) cause a write error
/// instead of killing the process. Opens /dev/null in place of any closed standard stream, so that no other file gets
/// that descriptor.
void initialize();

/// Sets a function that is called before each write, so that a prompt can get out of the way. nullptr removes it.
void setBeforeOutput(std::function<void()> callback);

/// Prints one line to standard output, replacing any status line.
void line(std::string_view text);
/// Prints each line of `text` to standard output, prefixed with `indent`.
void lines(std::string_view indent, std::string_view text);
/// Prints preformatted multi-line text, such as help or a test report, to standard output.
void page(std::string_view text);
/// Prints like page(), but never wraps. For what users copy or parse: JSON, XML, YAML, paths.
void verbatim(std::string_view text);
void verbatimLine(std::string_view text); ///< Likewise for line().
/// Prints the content of a file, such as a patch, to standard output. Escapes it only if that is a terminal.
void fileContent(std::string_view bytes);
/// Shows a temporary status line, which the next output replaces. It is cut to one row. Call it only if standard output
/// is a terminal.
void status(std::string_view text);
/// Shows a temporary status line on standard error, which must be a terminal. The next output replaces the line. Useful
/// when standard output is redirected.
void statusOnStderr(std::string_view text);

/// Prints `halab run: error: message` to standard error, with secrets redacted and continuation lines indented.
void error(std::string_view program, std::string_view message);
/// Prints preformatted multi-line text, such as test failures, to standard error. The caller must
/// escape newlines within values.
void errorPage(std::string_view text);
/// Prints like errorPage(), but never wraps. For a command or a node's log.
void errorVerbatim(std::string_view text);
/// Prints preformatted multi-line text to standard error. Keeps the ANSI codes for five colours, bold, faint
/// and reset, and escapes all other control sequences.
void colouredErrorPage(std::string_view text);
/// Prints like colouredErrorPage(), but to standard output.
void colouredPage(std::string_view text);
/// Returns true if standard output is a terminal with colours, and NO_COLOR is unset or empty.
bool supportsColour();

/// Returns the width of the terminal in columns, or std::nullopt if standard output is not a terminal.
std::optional<int> columns();

std::optional<int> errorColumns(); ///< Likewise for standard error.

/// Returns true if a write to standard output has failed, for example on a closed pipe or a full disk.
bool hasOutputFailed();
/// Returns the final exit code; call it last in main(). If output has failed, prints an error and turns a `code` of 0
/// into 2.
int finish(int code);

} // namespace halab::app::terminal
