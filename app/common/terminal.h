#pragma once

// The one place where the program writes for a terminal: the subcommands, their errors and their help pages.
//
// Texts from outside (names of alerts, answers of receivers, a lab's title) may hold anything. Here they stay texts:
// base/visible.h spells out what would steer a terminal, and a new line in a text cannot begin a line of ours.
// What cannot be written is noticed: a program whose output is lost did not succeed.

#include <string>
#include <string_view>

namespace halab::app::terminal {

/// First thing in main: a reader that goes away (`| head -1`) is an error of writing, not the end of the process, and
/// a standard stream that was closed is not mistaken for the next file that is opened.
void begin();

/// To standard output. A live line that stands there is replaced.
void line(std::string_view text);
/// Each line of `text` as a line of its own behind `indent`: a paragraph, a list of complaints.
void lines(std::string_view indent, std::string_view text);
/// Whole pages as they are: help, the report of rule tests.
void page(std::string_view text);
/// Shown until something else is: only where standard output is a terminal.
void live(std::string_view text);
/// The same on standard error, where that is a terminal: beside output that goes to a file.
void liveError(std::string_view text);

/// To standard error: `halab run: error: message`. Further lines of the message are indented.
void error(std::string_view program, std::string_view message);
/// Pages for standard error, such as the complaints of rule tests or a node's log, whose lines escape by themselves.
void errorPage(std::string_view text);
/// The same for a page whose colours tell something: those of alert_texts.h stay, and nothing else that steers.
void colouredErrorPage(std::string_view text);

/// Standard output took something no more: nobody reads, or the disk is full.
bool isLost();
/// Last thing in main: the exit code, 2 with a sentence where it was 0 and the output is lost.
int finish(int code);

} // namespace halab::app::terminal
