#include "promql_script/grammar.h"

#include "base/ascii.h"
#include "base/durations.h"
#include "base/gotext.h"
#include "base/regex.h"
#include "base/text.h"
#include "promql/parser.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace halab::promql::script {

namespace {

constexpr std::string_view blanks = " \t\r\v\f";
constexpr const char* histograms = "native histograms are not supported";

/// Takes the first word off the text, and the blanks behind it.
std::string_view takeWord(std::string_view& text)
{
    const auto word = text.substr(0, text.find_first_of(blanks));
    text = trimmed(text.substr(word.size()), blanks);
    return word;
}

/// Takes `text` off the front if it stands there as a whole word.
bool takeKeyword(std::string_view& text, std::string_view keyword)
{
    auto rest = text;
    if (takeWord(rest) != keyword)
        return false;
    text = rest;
    return true;
}

/// A number on a line of its own, as Go reads it: also 0x10, 0755, Inf.
std::optional<double> scalarLine(std::string_view line)
{
    const bool minus = line.starts_with('-');
    const auto digits = line.substr(minus || line.starts_with('+') ? 1 : 0);
    const bool hexadecimal = digits.starts_with("0x") || digits.starts_with("0X");
    const int base = hexadecimal ? 16 : digits.size() > 1 && digits[0] == '0' ? 8 : 10;
    std::int64_t integer = 0;
    const auto* begin = digits.data() + (hexadecimal ? 2 : 0);
    const auto* end = digits.data() + digits.size();
    if (begin != end)
        if (const auto parsed = std::from_chars(begin, end, integer, base); parsed.ec == std::errc{} && parsed.ptr == end)
            return static_cast<double>(minus ? -integer : integer);
    double value = 0;
    return goParseFloat(line, value) ? std::optional(value) : std::nullopt;
}

/// One script, line by line.
class Reader {
public:
    Reader(std::string_view text, const Semantics& semantics)
        : m_semantics(semantics)
    {
        while (true) {
            const auto end = text.find('\n');
            m_lines.push_back(trimmed(text.substr(0, end), blanks));
            if (end == std::string_view::npos)
                break;
            text.remove_prefix(end + 1);
        }
    }

    std::vector<Command> read()
    {
        for (; m_next < m_lines.size(); ++m_next)
            if (!m_lines[m_next].empty() && !isComment(m_lines[m_next]))
                command();
        return std::move(m_commands);
    }

private:
    struct Wrong {
        std::string why;
    };
    template <class T>
    using Read = std::expected<T, Wrong>;
    static std::unexpected<Wrong> wrong(std::string why) { return std::unexpected(Wrong{std::move(why)}); }

    /// Reads the command at m_next and leaves m_next on its last line.
    void command()
    {
        const auto first = m_next;
        auto rest = m_lines[m_next];
        const auto keyword = lowerAscii(std::string(takeWord(rest)));
        Read<decltype(Command::what)> what = wrong("invalid command " + goQuote(m_lines[m_next]));
        if (keyword == "clear")
            what = Clear{};
        else if (keyword == "load")
            what = load(rest);
        else if (keyword == "load_with_nhcb") {
            add(first, Refused{histograms}); // the buckets themselves are loaded
            what = load(rest);
        } else if (keyword.starts_with("eval"))
            what = evaluation(keyword, rest);
        if (!what) {
            add(m_next, Refused{what.error().why});
            // Expected lines and series of a command that cannot be read are nobody's.
            while (blockLine())
                continue;
            return;
        }
        add(first, std::move(*what));
    }

    static bool startsCommand(std::string_view line)
    {
        const auto keyword = lowerAscii(std::string(takeWord(line)));
        return (keyword == "clear" && line.empty()) || (keyword == "load" && !line.empty() && parseDuration(line))
            || keyword == "load_with_nhcb" || (keyword.starts_with("eval") && (line.starts_with("instant") || line.starts_with("range")));
    }

    void add(std::size_t line, decltype(Command::what) what)
    {
        m_commands.push_back({static_cast<int>(line) + 1, std::move(what)});
    }

    static bool isComment(std::string_view line) { return line.starts_with('#'); }

    /// The next line of a block, and moves there; none at its end. Unlike the original we need no empty line in front
    /// of a command, and a comment does not end a block.
    std::optional<std::string_view> blockLine()
    {
        auto next = m_next + 1;
        while (next < m_lines.size() && isComment(m_lines[next]))
            ++next;
        if (next >= m_lines.size() || m_lines[next].empty() || startsCommand(m_lines[next]))
            return {};
        return m_lines[m_next = next];
    }

    static Read<std::int64_t> duration(std::string_view text)
    {
        const auto parsed = parseDuration(text);
        if (!parsed)
            return wrong("invalid duration " + goQuote(text) + ": " + parsed.error().message);
        return std::chrono::duration_cast<std::chrono::milliseconds>(*parsed).count();
    }

    Read<SeriesDescription> series(std::string_view line) const
    {
        auto parsed = parseSeriesDescription(line, m_semantics);
        if (parsed)
            return std::move(*parsed);
        if (line.find("{{") != std::string_view::npos)
            return wrong(histograms);
        return wrong(faultText(line, parsed.error()) + " in " + goQuote(line));
    }

    Read<decltype(Command::what)> load(std::string_view rest)
    {
        const auto gap = duration(rest);
        if (!gap)
            return std::unexpected(gap.error());
        Load command{*gap, {}};
        // What cannot be read is told once; the rest is there for what follows.
        for (bool told = false; const auto line = blockLine();) {
            auto description = series(*line);
            if (description)
                command.series.push_back({std::move(*description), static_cast<int>(m_next) + 1});
            else if (!std::exchange(told, true))
                add(m_next, Refused{description.error().why});
        }
        return command;
    }

    /// `rest` stands behind `eval` or `eval_SUFFIX`.
    Read<decltype(Command::what)> evaluation(std::string_view keyword, std::string_view rest)
    {
        Evaluation out;
        const auto suffix = keyword.substr(4);
        if (suffix == "_fail")
            out.fail = true;
        else if (suffix == "_ordered")
            out.ordered = true;
        else if (suffix == "_warn")
            out.warnings.texts.emplace_back();
        else if (suffix == "_info")
            out.infos.texts.emplace_back();
        else if (!suffix.empty())
            return wrong("invalid evaluation command " + goQuote(keyword));
        const auto times = takeKeyword(rest, "instant") ? instantTime(out, rest)
            : takeKeyword(rest, "range")                ? rangeTimes(out, rest)
                                                        : wrong("invalid evaluation command: instant or range is missing");
        if (!times)
            return std::unexpected(times.error());
        out.text = std::string(rest);
        auto expr = promql::parse(out.text, m_semantics);
        if (!expr)
            return wrong(faultText(out.text, expr.error()) + " in " + goQuote(out.text));
        out.expr = std::move(*expr);
        while (const auto line = blockLine()) {
            const auto more = expectation(out, *line);
            if (!more)
                return std::unexpected(more.error());
            if (!*more)
                break;
        }
        if (const auto checked = check(out); !checked)
            return std::unexpected(checked.error());
        return out;
    }

    /// `at 5m`; without it 0.
    static Read<bool> instantTime(Evaluation& out, std::string_view& rest)
    {
        if (!takeKeyword(rest, "at"))
            return true;
        const auto at = duration(takeWord(rest));
        if (!at)
            return std::unexpected(at.error());
        out.start = out.end = *at;
        return true;
    }

    static Read<bool> rangeTimes(Evaluation& out, std::string_view& rest)
    {
        out.kind = Evaluation::Kind::Range;
        return times(rest, out.start, out.end, out.step);
    }

    /// `from A to B step S`
    static Read<bool> times(std::string_view& rest, std::int64_t& start, std::int64_t& end, std::int64_t& step)
    {
        for (const auto& [word, time] : {std::pair{"from", &start}, {"to", &end}, {"step", &step}}) {
            if (!takeKeyword(rest, word))
                return wrong("invalid range. (from <duration> to <duration> step <duration>)");
            const auto given = duration(takeWord(rest));
            if (!given)
                return std::unexpected(given.error());
            *time = *given;
        }
        if (step <= 0 || end < start)
            return wrong("invalid range: a step must be positive, and the end not before the start");
        return true;
    }

    /// False: the block ends with this line.
    Read<bool> expectation(Evaluation& out, std::string_view line)
    {
        auto rest = line;
        const auto word = takeWord(rest);
        if (word == "expect")
            return expectLine(out, rest);
        if (word == "expected_fail_message" || word == "expected_fail_regexp") { // the last line, as in the original
            if (!out.fail)
                return wrong(std::string(word) + " is for evaluations that must fail");
            const auto text = expectedText(rest, word == "expected_fail_regexp");
            if (!text)
                return std::unexpected(text.error());
            out.errors.push_back(*text);
            return false;
        }
        if (const auto number = scalarLine(line)) {
            out.scalar = number;
            return false;
        }
        auto description = series(line);
        if (!description)
            return std::unexpected(description.error());
        if (out.kind == Evaluation::Kind::Instant && !out.rangeVector && description->values.size() != 1)
            return wrong("an instant has exactly one value: " + goQuote(line));
        std::erase_if(out.series, [&](const auto& known) { return known.labels == description->labels; });
        out.series.push_back({std::move(description->labels), std::move(description->values), static_cast<int>(m_next) + 1});
        return true;
    }

    static Read<ExpectedText> expectedText(std::string_view text, bool regex)
    {
        if (text.empty())
            return ExpectedText{};
        if (regex)
            if (const auto compiled = Regex::compile(text); !compiled)
                return wrong("invalid regexp: " + compiled.error().message);
        return ExpectedText{std::string(text), regex};
    }

    /// `rest` stands behind `expect`.
    Read<bool> expectLine(Evaluation& out, std::string_view rest)
    {
        const auto what = takeWord(rest);
        if (what == "string") {
            const auto literal = promql::parse(rest, m_semantics);
            const auto* text = literal ? (*literal)->as<StringLiteral>() : nullptr;
            if (text == nullptr)
                return wrong("expect string: not a string: " + std::string(rest));
            out.string = text->value;
            return true;
        }
        if (what == "range" && takeKeyword(rest, "vector")) {
            Evaluation::Times given;
            const auto read = times(rest, given.start, given.end, given.step);
            if (!read)
                return std::unexpected(read.error());
            out.rangeVector = given;
            out.start = out.end = given.end;
            return true;
        }
        for (const auto& [flag, value] :
            {std::pair{"ordered", &out.ordered}, {"no_warn", &out.warnings.none}, {"no_info", &out.infos.none}})
            if (what == flag)
                return *value = true;
        if (what != "fail" && what != "warn" && what != "info")
            return wrong("invalid expectation " + goQuote(what));
        const bool regex = rest.starts_with("regex:");
        if (!regex && !rest.starts_with("msg:") && !rest.empty())
            return wrong("invalid expectation: msg: or regex: is missing");
        const auto text = expectedText(trimmed(rest.substr(rest.find(':') + 1), blanks), regex);
        if (!text)
            return std::unexpected(text.error());
        (what == "fail" ? out.errors : what == "warn" ? out.warnings.texts : out.infos.texts).push_back(*text);
        out.fail = out.fail || what == "fail";
        return true;
    }

    static Read<bool> check(const Evaluation& out)
    {
        for (const auto* annotations : {&out.warnings, &out.infos})
            if (annotations->none && !annotations->texts.empty())
                return wrong("there cannot be warnings or infos and none");
        if (out.kind == Evaluation::Kind::Range && (out.ordered || out.rangeVector || out.string || out.scalar))
            return wrong("the result of a range evaluation is a set of series in the order of their labels");
        return true;
    }

    const Semantics& m_semantics;
    std::vector<std::string_view> m_lines; ///< trimmed
    std::size_t m_next = 0;
    std::vector<Command> m_commands;
};

} // namespace

std::vector<Command> read(std::string_view text, const Semantics& semantics) { return Reader(text, semantics).read(); }

} // namespace halab::promql::script
