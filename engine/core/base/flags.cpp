#include "base/flags.h"

#include "base/ascii.h"
#include "base/byte_units.h"
#include "base/durations.h"
#include "base/gotext.h"
#include "base/ordinary_forms.h"
#include "base/text.h"
#include "base/text_wrap.h"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace halab {

Flags::Flags(std::string program, std::string about)
    : m_program(std::move(program))
    , m_about(std::move(about))
{
}

Flags::Flag& Flags::add(std::string name, std::string help, std::function<Status(std::string_view)> set, std::function<std::string()> get)
{
    Flag flag;
    flag.name = std::move(name);
    flag.help = std::move(help);
    flag.defaultText = get();
    flag.set = std::move(set);
    flag.get = std::move(get);
    m_flags.push_back(std::move(flag));
    return m_flags.back();
}

void Flags::string(std::string name, std::string& out, std::string help)
{
    const auto set = [&out](std::string_view text) {
        out = text;
        return Status{};
    };
    add(std::move(name), std::move(help), set, [&out] { return out; });
}

void Flags::strings(std::string name, std::vector<std::string>& out, std::string help)
{
    // The first value given replaces the default.
    const auto set = [&out, isFirst = true](std::string_view text) mutable {
        if (std::exchange(isFirst, false))
            out.clear();
        out.emplace_back(text);
        return Status{};
    };
    add(std::move(name), std::move(help), set, [&out] { return joined(out, ","); }).isRepeatable = true;
}

void Flags::boolean(std::string name, bool& out, std::string help)
{
    const auto set = [&out](std::string_view text) {
        out = text == "true";
        return Status{};
    };
    add(std::move(name), std::move(help), set, [&out] { return std::string(out ? "true" : "false"); }).isBoolean = true;
}

void Flags::integer(std::string name, long long& out, std::string help)
{
    // Kingpin reads whole numbers as decimals and cuts them.
    const auto set = [&out](std::string_view text) -> Status {
        const auto value = goParseFloat(text);
        HALAB_TRY(value);
        if (!(std::fabs(*value) < 9.2e18))
            return fail(ErrorKind::InvalidInput, "strconv.ParseFloat: parsing " + goQuote(text) + ": value out of range");
        out = static_cast<long long>(*value);
        return {};
    };
    add(std::move(name), std::move(help), set, [&out] { return std::to_string(out); });
}

void Flags::integer(std::string name, long long& out, long long least, long long most, std::string help)
{
    const auto set = [&out, least, most, name](std::string_view text) -> Status {
        long long value = 0;
        const auto* end = text.data() + text.size();
        const auto read = std::from_chars(text.data(), end, value);
        if (read.ec != std::errc() || read.ptr != end || value < least || value > most)
            return fail(ErrorKind::InvalidInput, "--" + name + " must be a whole number from " + std::to_string(least) + " to " + std::to_string(most));
        out = value;
        return {};
    };
    add(name, std::move(help), set, [&out] { return std::to_string(out); }).hasLimits = true;
}

void Flags::number(std::string name, double& out, double least, double most, std::string help)
{
    const auto set = [&out, least, most, name](std::string_view text) -> Status {
        double value = 0;
        if (!goParseFloat(text, value) || !(value >= least && value <= most)) // NaN is neither
            return fail(ErrorKind::InvalidInput, "--" + name + " must be from " + goFormatG(least) + " to " + goFormatG(most));
        out = value;
        return {};
    };
    add(name, std::move(help), set, [&out] { return goFormatG(out); }).hasLimits = true;
}

void Flags::prometheusDuration(std::string name, Duration& out, std::string help)
{
    const auto set = [&out](std::string_view text) -> Status {
        const auto value = parseDuration(text);
        HALAB_TRY(value);
        out = *value;
        return {};
    };
    add(std::move(name), std::move(help), set, [&out] { return formatDuration(out); });
}

void Flags::goDuration(std::string name, Duration& out, std::string help)
{
    const auto set = [&out](std::string_view text) -> Status {
        const auto value = parseGoDuration(text);
        HALAB_TRY(value);
        out = *value;
        return {};
    };
    add(std::move(name), std::move(help), set, [&out] { return formatGoDuration(out); });
}

void Flags::bytes(std::string name, long long& out, std::string help)
{
    const auto set = [&out](std::string_view text) -> Status {
        const auto value = parseByteUnits(text);
        HALAB_TRY(value);
        out = *value;
        return {};
    };
    add(std::move(name), std::move(help), set, [&out] { return formatByteUnits(out); });
}

void Flags::choice(std::string name, std::string& out, std::vector<std::string> choices, std::string help,
    bool (*isAlsoTaken)(std::string_view))
{
    // The two flags of the originals' logging library have a text of their own.
    auto what = name.starts_with("log.") ? "log " + name.substr(4) : std::string{};
    const auto set = [&out, choices, what, isAlsoTaken, isRelease = name.ends_with("like")](std::string_view given) -> Status {
        // Later versions of the originals take a level in capitals, too.
        const auto text = isRelease ? withoutPatchLevel(given) : what != "log level" ? std::string(given) : lowerAscii(std::string(given));
        if (std::ranges::find(choices, text) == choices.end() && !(isAlsoTaken != nullptr && isAlsoTaken(text))) {
            return fail(ErrorKind::InvalidInput,
                what.empty() ? "enum value must be one of " + joined(choices, ",") + ", got '" + text + "'"
                             : "unrecognized " + what + " " + goQuote(given));
        }
        out = text;
        return {};
    };
    add(std::move(name), std::move(help), set, [&out] { return out; }).choices = std::move(choices);
}

void Flags::custom(std::string name, std::function<Status(std::string_view)> use, std::string help)
{
    add(std::move(name), std::move(help), std::move(use), [] { return std::string{}; }).isRepeatable = true;
}

void Flags::arguments(std::string name, std::vector<std::string>& out, std::string help)
{
    m_argumentsName = std::move(name);
    m_argumentsHelp = std::move(help);
    m_arguments = &out;
}

Status Flags::parse(const std::vector<std::string>& arguments)
{
    std::vector<std::string> given; // flags seen, to find repetitions
    bool onlyArguments = false;
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        const std::string_view word = arguments[i];
        if (!onlyArguments && word == "--") {
            onlyArguments = true;
        } else if (!onlyArguments && (word == "-h" || word == "--help" || word == "--no-help")) {
            m_help = true;
        } else if (!onlyArguments && (word == "--help-long" || word == "--help-man")) {
            m_help = true;
            m_page = word == "--help-man" ? Page::Manual : Page::Help;
            return {}; // as --version, at once: what follows is not looked at
        } else if (!onlyArguments && word == "--complete") {
            complete({arguments.begin() + static_cast<std::ptrdiff_t>(i) + 1, arguments.end()});
            return {};
        } else if (!onlyArguments && (word == "--version" || word == "--no-version" || word.starts_with("--version="))) {
            m_version = true;
            return {};
        } else if (!onlyArguments && word.starts_with("--help=")) {
            return fail(ErrorKind::InvalidInput, "unexpected " + std::string(word.substr(7)));
        } else if (!onlyArguments && word.starts_with("-h") && word.size() > 2) {
            return fail(ErrorKind::InvalidInput, "unknown short flag '-" + std::string(word.substr(2, 1)) + "'");
        } else if (!onlyArguments && word.starts_with("--")) {
            HALAB_TRY(parseLong(arguments, i, given));
        } else if (!onlyArguments && word.starts_with('-') && (word != "-" || m_arguments == nullptr)) {
            return fail(ErrorKind::InvalidInput, "unknown short flag '" + std::string(word.substr(0, 2)) + "'");
        } else if (m_arguments == nullptr) {
            return fail(ErrorKind::InvalidInput, "unexpected " + std::string(word));
        } else {
            m_arguments->emplace_back(word);
        }
    }
    return {};
}

Status Flags::setValue(const Flag& flag, std::string_view value)
{
    auto status = flag.set(value);
    if (!status && !flag.hasLimits)
        status.error().file = "--" + flag.name;
    return status;
}

Status Flags::parseLong(const std::vector<std::string>& arguments, std::size_t& i, std::vector<std::string>& given)
{
    std::string_view name = std::string_view(arguments[i]).substr(2);
    const auto equals = name.find('=');
    const bool hasValue = equals != std::string_view::npos;
    const auto value = hasValue ? name.substr(equals + 1) : std::string_view{};
    name = name.substr(0, equals);

    bool isNegated = false;
    auto flag = std::find_if(m_flags.begin(), m_flags.end(), [&](const Flag& f) { return f.name == name; });
    if (flag == m_flags.end() && name.starts_with("no-")) {
        isNegated = true;
        flag = std::find_if(
            m_flags.begin(), m_flags.end(), [&](const Flag& f) { return f.isBoolean && f.name == name.substr(3); });
    }
    if (flag == m_flags.end())
        return fail(ErrorKind::InvalidInput, "unknown long flag '--" + std::string(name) + "'");
    if (!flag->isRepeatable) {
        if (std::find(given.begin(), given.end(), flag->name) != given.end())
            return fail(ErrorKind::InvalidInput, "flag '" + flag->name + "' cannot be repeated");
        given.push_back(flag->name);
    }
    if (flag->isBoolean) {
        // Kingpin takes the value of a boolean for an argument that nobody asked for.
        if (hasValue)
            return fail(ErrorKind::InvalidInput, "unexpected " + std::string(value));
        return flag->set(isNegated ? "false" : "true");
    }
    if (hasValue)
        return setValue(*flag, value);
    const bool isNextAFlag = i + 1 < arguments.size() && arguments[i + 1].starts_with('-');
    const bool isMissing = i + 1 >= arguments.size() || isNextAFlag;
    if (isMissing && flag->hasLimits)
        return setValue(*flag, {});
    if (isMissing)
        return fail(ErrorKind::InvalidInput, "expected argument for flag '--" + std::string(name) + "'");
    return setValue(*flag, arguments[++i]);
}

std::string Flags::help() const
{
    if (m_page != Page::Help)
        return m_page == Page::Manual ? manualPage() : completions();
    std::string out = "usage: " + m_program + " [<flags>]";
    if (m_arguments != nullptr)
        out += " [<" + m_argumentsName + ">...]";
    out += "\n\n";
    if (!m_about.empty())
        out += wrapWithPrefix({}, m_about) + "\n";
    out += "Flags:\n";
    const auto line = [&](const std::string& head, std::string_view text) {
        const std::size_t indent = wrapColumns() < 70 ? 10 : 34;
        auto prefix = head;
        if (head.size() >= indent || text.empty())
            out += std::exchange(prefix, {}) + "\n";
        prefix.resize(indent, ' ');
        out += wrapWithPrefix(prefix, text);
    };
    line("  -h, --help", "Show this help.");
    line("      --version", "Show the version.");
    for (const auto& flag : m_flags) {
        std::string head = flag.isBoolean ? "      --[no-]" + flag.name : "      --" + flag.name;
        if (!flag.isBoolean)
            head += "=" + (flag.defaultText.empty() ? upperAscii(flag.name) : flag.defaultText);
        if (flag.isRepeatable)
            head += " ...";
        auto text = flag.help;
        if (!flag.choices.empty())
            text += " One of: [" + joined(flag.choices, ", ") + "]";
        line(head, text);
    }
    if (m_arguments != nullptr) {
        out += "\nArgs:\n";
        line("  [<" + m_argumentsName + ">]", m_argumentsHelp);
    }
    return out;
}

std::vector<std::pair<std::string, std::string>> Flags::values() const
{
    std::vector<std::pair<std::string, std::string>> out;
    out.reserve(m_flags.size());
    for (const auto& flag : m_flags)
        out.emplace_back(flag.name, flag.get());
    return out;
}

} // namespace halab
