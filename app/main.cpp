// The program: `halab [LAB]` and `halab FILE…` open the window, `halab SUBCOMMAND …` works on the command line.

#include "base/text_wrap.h"
#include "cli/operate/server_query.h"
#include "cli/commands.h"
#include "cli/operate/draw.h"
#include "cli/lab_play.h"
#include "commit.h"
#include "common/closest_word.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/link_file.h"
#include "common/terminal.h"
#include "lint/lab_linter.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>
#include <clocale>
#include <iterator>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace {

using halab::app::Arguments;

enum class Loop {
    None,  ///< the command brings what it needs
    Plain, ///< a QCoreApplication is made for it: no display is needed
};

struct Subcommand {
    std::string_view group; ///< The heading under which the help lists the command.
    const char* name;
    const char* about;
    int (*run)(const Arguments&);
    Loop loop;
};

// One line a subcommand, in the order of the help page.
constexpr Subcommand subcommands[] = {
    {"Learn", "labs", "list the labs", halab::app::listLabs, Loop::Plain},
    {"Learn", "run", "play a lab on the command line", halab::app::runLab, Loop::Plain},
    {"Learn", "replay", "show what happened in a recorded run, or compare two runs", halab::app::replayRun, Loop::Plain},
    {"Learn", "report", "write a report of a recorded run, as PDF and as a web page", halab::app::reportRuns, Loop::None},
    {"Teach", "new", "write a small lab that works, to begin one of your own", halab::app::newLab, Loop::Plain},
    {"Teach", "lint", "find mistakes and risky values in a lab's files", halab::app::adviseOnLabs, Loop::Plain},
    {"Teach", "grade", "check labs by playing their own solution, or grade recorded runs", halab::app::gradeLabs, Loop::Plain},
    {"Teach", "serve", "serve the web app, so that browsers can run HA Lab", halab::app::servePage, Loop::Plain},
    {"Teach", "pack", "write the web app with the exercises you choose, as a folder or a SCORM package", halab::app::packPage, Loop::Plain},
    {"Operate", "check", "find what keeps a deployment from being highly available", halab::app::checkDeployment, Loop::Plain},
    {"Operate", "drill", "simulate each failure, and find the ones that lose an alert", halab::app::drillDeployment, Loop::Plain},
    {"Operate", "pair", "make a pair of your single servers, as a patch for your own files", halab::app::pairDeployment, Loop::Plain},
    {"Operate", "test", "run unit tests: test rules FILE..., as promtool does, or test notifications FILE...", halab::app::testRules, Loop::Plain},
    {"Operate", "explain", "explain duplicate or missing notifications from your Alertmanagers' logs", halab::app::explainMessages, Loop::Plain},
    {"Operate", "watch", "show what happens in a running cluster", halab::app::watchCluster, Loop::Plain},
    {"Operate", "export", "write a lab as files for real servers", halab::app::exportLab, Loop::Plain},
    {"Operate", "draw", "draw a lab or a deployment as SVG or PNG", [](const Arguments& words) { return halab::app::drawDiagram(words, {}); }, Loop::Plain},
    {"Run a server", "prometheus", "run one Prometheus with the real program's flags", halab::app::runPrometheus, Loop::Plain},
    {"Run a server", "alertmanager", "run one Alertmanager with the real program's flags", halab::app::runAlertmanager, Loop::Plain},
    {"Run a server", "receiver", "run one webhook receiver, which stores and shows notifications", halab::app::runReceiver, Loop::Plain},
};

bool isSubcommand(std::string_view word)
{
    return std::any_of(std::begin(subcommands), std::end(subcommands), [&](const auto& one) { return word == one.name; });
}

/// Returns the page of `halab --help`, which fits a terminal of 80 × 24.
std::string shortHelpPage()
{
    constexpr std::string_view mainNames[] = {"labs", "run", "check", "drill", "pair", "export"};
    constexpr std::size_t nameColumns = 8, lineColumnsMax = 79;
    std::string mainLines, otherLines, line = " ";
    for (const auto& subcommand : subcommands) {
        const std::string name = subcommand.name;
        if (std::ranges::find(mainNames, name) != std::end(mainNames)) {
            mainLines += "  " + name + std::string(nameColumns - name.size(), ' ') + subcommand.about + "\n";
            continue;
        }
        if (line.size() + name.size() + 2 > lineColumnsMax)
            otherLines += std::exchange(line, " ") + "\n";
        line += " " + name + ",";
    }
    line.pop_back();
    return "usage: halab [LAB] [flags]       open the window, with a lab or your files\n"
           "       halab SUBCOMMAND [flags]  work on the command line\n"
           "       halab help SUBCOMMAND     show what a subcommand does, and its flags\n"
           "       halab help --all          list all subcommands and the window's flags\n\n"
           "HA Lab: learn how Prometheus and Alertmanager stay available.\n\n" +
        mainLines + "\nOther subcommands:\n" + otherLines + line +
        "\n\nStart here:\n"
        "  halab               open the window, and click Start\n"
        "  halab run 1         do the first exercise in this terminal\n"
        "  halab run 2 --demo  watch a pair survive a stopped server\n";
}

/// Returns the page of `halab help --all`, from which cmake/manual_pages.cmake reads the subcommands.
std::string fullHelpPage()
{
    // A terminal gets each entry as one line, which is then wrapped to its width.
    const std::string lineBreak = halab::app::terminal::columns() ? " " : "\n" + std::string(37, ' ');
    std::string out = "usage: halab [LAB] [flags]           open the window, and the lab if you name one\n"
                      "       halab FILE|FOLDER... [flags]  open the cluster that your files describe: configurations," + lineBreak +
                      "a compose file, scripts, systemd units, Kubernetes manifests\n"
                      "       halab http://SERVER... [flags]  copy running servers into your own cluster, to rehearse" + lineBreak +
                      "a failure. They are only read\n"
                      "       halab 'LINK' [flags]          open a link that somebody has copied in HA Lab\n"
                      "       halab SUBCOMMAND [flags]      work on the command line\n"
                      "       halab help SUBCOMMAND         show what a subcommand does, and its flags\n\n"
                      "HA Lab: learn how Prometheus and Alertmanager stay available.\n";
    std::string_view group;
    for (const auto& subcommand : subcommands) {
        if (std::exchange(group, subcommand.group) != subcommand.group)
            out += "\n" + std::string(group) + ":\n";
        out += "  " + std::string(subcommand.name).append(15 - std::string_view(subcommand.name).size(), ' ') + subcommand.about + "\n";
    }
    return out + "\nFlags:\n  -h, --help     show a short help; after a subcommand, show its flags\n"
                 "      --version  show the version\n\n"
                 "Flags of the window:\n"
                 "      --class ADDRESS|CODE                 join a class; the teacher shows its address or code\n"
                 "      --language en|de|fr|system           the language\n"
                 "      --theme light|dark|projector|system  the colours\n"
                 "      --present                            present LAB, several labs, or a track such as half-day\n"
                 "      --runtime NAME                       where labs run: loopback, simulated or binaries\n"
                 "      --timing NAME                        the timing of the lab, such as workshop or classroom\n"
                 "      --speed N                            how fast lab time runs, 0.1 to 50\n"
                 "      --allow-network lab|loopback|all     what the lab's nodes may connect to; see halab run --help\n"
                 "      --open-to-pages                      answer every web page; see halab run --help\n";
}

bool isLab(const std::string& word)
{
    return !word.starts_with('-') && halab::app::findLab(word).has_value();
}

bool isThere(const std::string& path) { return QFileInfo::exists(QString::fromStdString(path)); }

constexpr std::string_view windowFlags[] = {"--timing", "--speed", "--theme", "--class", "--language", "--allow-network", "--open-to-pages",
    "--present", "--runtime"};

bool isWindowFlag(const std::string& word)
{
    return std::any_of(std::begin(windowFlags), std::end(windowFlags), [&](std::string_view flag) { return word.starts_with(flag); });
}

/// Every command's help offers --version. Single nodes answer it themselves, as the originals do.
bool asksForVersion(const Arguments& arguments)
{
    static constexpr std::string_view nodes[] = {"prometheus", "alertmanager", "receiver"};
    const auto flagsEnd = std::ranges::find_if(arguments, [](const auto& word) { return word == "--" || word == "--complete"; });
    return std::ranges::find(nodes, arguments.front()) == std::end(nodes) &&
        std::find(arguments.begin(), flagsEnd, "--version") != flagsEnd;
}

/// Prints the shell completions for a subcommand that starts with `prefix`.
void completeSubcommand(const std::string& prefix)
{
    for (const auto& subcommand : subcommands)
        if (std::string_view(subcommand.name).starts_with(prefix))
            halab::app::terminal::page(std::string(subcommand.name) + "\t" + subcommand.about + "\n");
}

/// A shell completes the first word: a subcommand, or what the window takes.
int completeFirstWord(const Arguments& arguments)
{
    if (arguments.size() == 3 && arguments[1] == "help") {
        completeSubcommand(arguments[2]);
        return 0;
    }
    if (arguments.size() == 2) {
        completeSubcommand(arguments[1]);
        if (std::string_view("help").starts_with(arguments[1]))
            halab::app::terminal::page("help\tshow what a subcommand does, and its flags\n");
    }
    return halab::app::openWindow(arguments);
}

/// Returns a suggestion for a mistyped first argument, or an empty string.
std::string suggestFirstWord(const std::string& word)
{
    // What other tools call our subcommands.
    static const std::map<std::string, std::string> synonyms{{"list", "labs"}, {"ls", "labs"}, {"search", "labs"},
        {"play", "run"}, {"start", "run"}, {"validate", "check"}, {"verify", "check"}, {"init", "new"}};
    if (const auto synonym = synonyms.find(word); synonym != synonyms.end())
        return " (did you mean '" + synonym->second + "'?)";
    if (word == "--json" || word.starts_with("--format"))
        return " (check, drill, explain and watch take --format=json)";
    QStringList known{QStringLiteral("help"), QStringLiteral("--help"), QStringLiteral("--version")};
    for (const auto& subcommand : subcommands)
        known << QString::fromLatin1(subcommand.name);
    for (const auto flag : windowFlags)
        known << QString::fromStdString(std::string(flag));
    return halab::app::formatSuggestion(word.substr(0, word.find('=')), known + halab::app::listLabNames());
}

int wrongUse(const std::string& message)
{
    halab::app::terminal::error("halab", message + ", try --help");
    return 2;
}

int dispatch(int argc, char** argv)
{
    Arguments arguments(argv + 1, argv + argc);
    if (arguments.empty())
        return halab::app::openWindow(arguments);
    // `--complete SUBCOMMAND WORD…`: the subcommand knows what may follow.
    if (arguments.size() > 2 && arguments[0] == "--complete" && isSubcommand(arguments[1]))
        std::swap(arguments[0], arguments[1]);
    if (arguments.size() > 1 && arguments[0] == "help" && isSubcommand(arguments[1])) {
        arguments.erase(arguments.begin());
        arguments.emplace_back("--help");
    }
    const auto& first = arguments.front();
    if (first == "--complete")
        return completeFirstWord(arguments);
    if (first == "--help" || first == "-h" || first == "help") {
        const bool wantsAll = arguments.size() > 1 && arguments[1] == "--all";
        halab::app::terminal::page(wantsAll ? fullHelpPage() : shortHelpPage());
        if (first == "help" && arguments.size() > 1 && !wantsAll)
            halab::app::terminal::line("There is no help on '" + arguments[1] + "'" + suggestFirstWord(arguments[1]));
        return 0;
    }
    if (asksForVersion(arguments)) {
        halab::app::terminal::line("halab " HALAB_VERSION " (commit " HALAB_COMMIT ")");
        return 0;
    }
    for (const auto& subcommand : subcommands) {
        if (first != subcommand.name)
            continue;
        const Arguments rest(arguments.begin() + 1, arguments.end());
        if (subcommand.loop == Loop::None)
            return subcommand.run(rest);
        // Qt's own event loop, not GLib's, which wakes up with more ado.
        qputenv("QT_NO_GLIB", "1");
        QCoreApplication application(argc, argv);
        std::setlocale(LC_NUMERIC, "C"); // Qt took the user's; the originals' formats know no decimal comma
        return subcommand.run(rest);
    }
    if (halab::app::linkFromArgument(first)) // before addresses: nobody asks the page's server
        return halab::app::openWindow(arguments);
    if (halab::observe::hasHttpScheme(first)) {
        QCoreApplication application(argc, argv);
        return halab::app::openClusterCopyInWindow(arguments);
    }
    // Files that describe a cluster are read by the window, which shows what is wrong with them.
    if (isWindowFlag(first) || isLab(first) || (!first.starts_with('-') && isThere(first)))
        return halab::app::openWindow(arguments);
    return wrongUse(first.starts_with('-')
            ? "unknown flag '" + first + "'" + suggestFirstWord(first)
            : "unknown subcommand '" + first + "', and there is no lab or file with this name" + suggestFirstWord(first));
}

} // namespace

int main(int argc, char** argv)
{
    halab::lint::passLinterToLabs();
    halab::app::terminal::initialize();
    if (const auto columns = halab::app::terminal::columns())
        halab::limitWrapColumns(std::size_t(*columns));
    return halab::app::terminal::finish(dispatch(argc, argv));
}
