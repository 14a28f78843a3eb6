#include "common/command_line.h"

#include "common/closest_word.h"
#include "common/terminal.h"

#include <algorithm>
#include <string_view>

namespace halab::app {

namespace {

/// Returns an error that suggests --format, if `arguments` ask for one of the command's formats as other tools take it:
/// "--json" or "-o json". Changes the values of `flags`.
Status rejectForeignFormatFlag(Flags& flags, const std::vector<std::string>& arguments)
{
    for (const std::string format : {"json", "junit", "sarif", "html", "pdf"})
        for (std::size_t i = 0; i < arguments.size(); ++i) {
            const std::string& word = arguments[i];
            const std::string pair = i + 1 < arguments.size() ? word + "=" + arguments[i + 1] : word;
            const auto isOutput = [&](const std::string& text) {
                return text == "-o=" + format || text == "--output=" + format;
            };
            const bool isSwitch = std::ranges::is_permutation(word, "--" + format) || word == "-o" + format;
            if (!isSwitch && !isOutput(word) && !isOutput(pair))
                continue;
            const std::string intended = "--format=" + format;
            if (const auto status = flags.parse({isOutput(pair) ? pair : word}); !status && flags.parse({intended}))
                return fail(ErrorKind::InvalidInput, status.error().message + " (did you mean '" + intended + "'?)");
        }
    return {};
}

} // namespace

Status parseCommandLine(
    Flags& flags, std::vector<std::string> arguments, const std::map<std::string, std::string>& aliases)
{
    auto spellings = aliases;
    if (const auto values = flags.values();
        std::ranges::any_of(values, [](const auto& flag) { return flag.first == "output"; }))
        spellings["-o"] = "--output";
    for (auto& argument : arguments) {
        if (argument == "--")
            break;
        if (const auto alias = spellings.find(argument.substr(0, argument.find('='))); alias != spellings.end())
            argument.replace(0, alias->first.size(), alias->second);
    }
    constexpr std::string_view unknownFlag = "unknown long flag '";
    auto status = flags.parse(arguments);
    if (!status)
        HALAB_TRY(rejectForeignFormatFlag(flags, arguments));
    if (status || !status.error().message.starts_with(unknownFlag))
        return status;
    auto& message = status.error().message;
    QStringList known{QStringLiteral("--help"), QStringLiteral("--version")};
    for (const auto& [name, value] : flags.values()) {
        known << QString::fromStdString("--" + name);
        if (value == "true")
            known << QString::fromStdString("--no-" + name);
    }
    message += formatSuggestion(message.substr(unknownFlag.size(), message.size() - unknownFlag.size() - 1), known);
    return status;
}

std::optional<int> parseOrPrintUsage(std::string_view command, Flags& flags, const std::vector<std::string>& arguments,
    const std::map<std::string, std::string>& aliases)
{
    if (const auto status = parseCommandLine(flags, arguments, aliases); !status)
        return reportCommandError(command, status.error().toString() + ", try --help");
    if (!flags.helpWanted())
        return std::nullopt;
    terminal::page(flags.help());
    return 0;
}

int reportCommandError(std::string_view command, std::string_view message, int exitCode)
{
    terminal::error(command, message);
    return exitCode;
}

} // namespace halab::app
