#include "alertmanager/template/functions.h"

#include "base/base64.h"
#include "base/gotext.h"
#include "base/letters.h"
#include "base/text.h"
#include "base/timezone.h"
#include "base/url.h"
#include "gotemplate/fallback_function.h"
#include "gotemplate/html.h"
#include "gotemplate/humanize.h"
#include "gotemplate/regexps.h"
#include "gotemplate/value_json.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace halab::alertmanager {

namespace template_functions {

using gotemplate::Value;
using gotemplate::ValueList;

const std::string& text(const ValueList& arguments, std::size_t i) { return *arguments[i].as<std::string>(); }

Result<Value> join(const ValueList& arguments)
{
    std::string out;
    if (const auto* list = arguments[1].list())
        for (const auto& item : list->items)
            out += (&item == &list->items.front() ? "" : text(arguments, 0)) + *item.as<std::string>();
    return Value(std::move(out));
}

Result<Value> stringSlice(const ValueList& arguments) { return Value(gotemplate::types::stringList, arguments); }

Result<Value> safeHtml(const ValueList& arguments) { return Value(gotemplate::types::html, text(arguments, 0)); }

template <std::string (*changed)(std::string_view)>
Result<Value> change(const ValueList& arguments)
{
    return Value(changed(text(arguments, 0)));
}

Result<Value> safeUrl(const ValueList& arguments) { return Value(gotemplate::types::url, text(arguments, 0)); }

/// Go's strings.TrimSpace, with the blanks of Unicode.
std::string withoutUnicodeSpace(std::string_view text)
{
    const auto isSpace = [](std::string_view piece) {
        return piece.size() == 1 && asciiSpace.find(piece.front()) != std::string_view::npos;
    };
    // Blanks beyond ASCII, in UTF-8.
    static constexpr std::string_view wide[] = {"\xc2\x85", "\xc2\xa0", "\xe1\x9a\x80", "\xe2\x80\x80", "\xe2\x80\x81",
        "\xe2\x80\x82", "\xe2\x80\x83", "\xe2\x80\x84", "\xe2\x80\x85", "\xe2\x80\x86", "\xe2\x80\x87", "\xe2\x80\x88",
        "\xe2\x80\x89", "\xe2\x80\x8a", "\xe2\x80\xa8", "\xe2\x80\xa9", "\xe2\x80\xaf", "\xe2\x81\x9f", "\xe3\x80\x80"};
    for (bool isCut = true; std::exchange(isCut, false) && !text.empty();) {
        if (isSpace(text.substr(0, 1)))
            text.remove_prefix(1), isCut = true;
        else if (isSpace(text.substr(text.size() - 1)))
            text.remove_suffix(1), isCut = true;
        for (const auto blank : wide) {
            if (text.starts_with(blank))
                text.remove_prefix(blank.size()), isCut = true;
            if (text.ends_with(blank))
                text.remove_suffix(blank.size()), isCut = true;
        }
    }
    return std::string(text);
}

/// Each % needs two digits behind it.
Result<Value> urlUnescape(const ValueList& arguments)
{
    const auto& escaped = text(arguments, 0);
    for (auto at = escaped.find('%'); at != std::string::npos; at = escaped.find('%', at + 1))
        if (const auto escape = escaped.substr(at, 3); !isPercentEncoded(escape))
            return fail(ErrorKind::InvalidInput, "invalid URL escape " + goQuote(escape));
    return Value(percentDecode(escaped, true));
}

const gotemplate::GoTime& time(const ValueList& arguments, std::size_t i) { return *arguments[i].as<gotemplate::GoTime>(); }

Result<Value> date(const ValueList& arguments)
{
    return Value(gotemplate::formatTime(time(arguments, 1), text(arguments, 0)));
}

Result<Value> inZone(const ValueList& arguments)
{
    const auto& zone = text(arguments, 0);
    HALAB_TRY(checkTimeZone(zone));
    auto shown = time(arguments, 1);
    const auto offset = zoneOffset(Time{std::chrono::seconds{shown.seconds}}, zone);
    shown.offset = offset.seconds;
    shown.zone = {};
    std::copy_n(offset.name.begin(), std::min(offset.name.size(), shown.zone.size() - 1), shown.zone.begin());
    return Value(gotemplate::types::time, shown);
}

Result<Value> since(const ValueList& arguments, Time now)
{
    const auto& begin = time(arguments, 0);
    constexpr auto longest = std::chrono::nanoseconds::max().count();
    const auto end = gotemplate::GoTime::from({now, 0});
    // Go's longest span is 292 years: the zero time is farther away.
    constexpr std::int64_t secondsMax = longest / 1'000'000'000 - 1;
    const auto seconds = end.seconds - begin.seconds;
    const auto span = seconds > secondsMax ? longest
        : seconds < -secondsMax            ? -longest
                                           : seconds * 1'000'000'000 + end.nanoseconds - begin.nanoseconds;
    return Value(gotemplate::types::duration, span);
}

Result<Value> humanizeDuration(const ValueList& arguments)
{
    const auto number = gotemplate::toFloat(arguments[0]);
    HALAB_TRY(number);
    const bool isInNanoseconds = arguments[0].type() == &gotemplate::types::duration;
    return Value(gotemplate::humanizeDuration(isInNanoseconds ? *number / 1e9 : *number));
}

Result<Value> toJson(const ValueList& arguments)
{
    auto json = gotemplate::marshalJson(arguments[0]);
    HALAB_TRY(json);
    return Value(std::move(*json));
}

Result<Value> list(const ValueList& arguments) { return Value(arguments); }

Result<Value> append(const ValueList& arguments)
{
    auto items = arguments[0].list() ? arguments[0].list()->items : ValueList{};
    items.insert(items.end(), arguments.begin() + 1, arguments.end());
    return Value(std::move(items));
}

Result<Value> dict(const ValueList& arguments)
{
    if (arguments.size() % 2 != 0)
        return fail(ErrorKind::InvalidInput, "dict requires an even number of arguments");
    gotemplate::ValueMap map;
    for (std::size_t i = 0; i < arguments.size(); i += 2) {
        if (arguments[i].type() != &gotemplate::types::string)
            return fail(ErrorKind::InvalidInput, "dict keys must be strings");
        map.insert_or_assign(text(arguments, i), arguments[i + 1]);
    }
    return Value::map(std::move(map));
}

template <bool mustSucceed> Result<Value> toDate(const ValueList& arguments)
{
    const auto parsed = gotemplate::parseTime(text(arguments, 0), text(arguments, 1));
    if (mustSucceed && !parsed)
        return std::unexpected(parsed.error());
    return Value(gotemplate::types::time, parsed.value_or(gotemplate::GoTime()));
}

/// Between the usual alphabet of base64 and that for URLs.
std::string withOtherAlphabet(std::string text)
{
    constexpr std::string_view from = "+/-_", to = "-_+/";
    for (char& c : text)
        if (const auto at = from.find(c); at != std::string_view::npos)
            c = to[at];
    return text;
}

std::string toUrlBase64(std::string_view bytes) { return withOtherAlphabet(base64Encode(bytes)); }

Result<Value> fromUrlBase64(const ValueList& arguments)
{
    auto bytes = base64Decode(withOtherAlphabet(text(arguments, 0)));
    if (!bytes)
        return fail(ErrorKind::InvalidInput, "illegal base64 data");
    return Value(std::move(*bytes));
}

/// A function with the version that brought it; 0 = all have it.
struct Known {
    const char* name;
    int since;
    gotemplate::Function function;
};

std::vector<Known> allFunctions(const std::function<Time()>& now)
{
    const std::string any = "interface {}", string = "string", instant = "time.Time";
    return {
        {"toUpper", 0, {change<upperCase>, {string}}},
        {"toLower", 0, {change<lowerCase>, {string}}},
        {"title", 0, {change<titleCase>, {string}}},
        {"join", 0, {join, {string, "[]string"}}},
        {"match", 0, {gotemplate::regexpMatch, {string, string}}},
        {"safeHtml", 0, {safeHtml, {string}}},
        {"reReplaceAll", 0, {gotemplate::regexpReplaceAll, {string, string, string}}},
        {"stringSlice", 0, {stringSlice, {string}, true}},
        {"trimSpace", 26, {change<withoutUnicodeSpace>, {string}}},
        {"date", 28, {date, {string, instant}}},
        {"tz", 28, {inZone, {string, instant}}},
        {"since", 28, {[now](const ValueList& a) { return template_functions::since(a, now()); }, {instant}}},
        {"humanizeDuration", 28, {template_functions::humanizeDuration, {any}}},
        {"safeUrl", 30, {safeUrl, {string}}},
        {"urlUnescape", 30, {urlUnescape, {string}}},
        {"toJson", 30, {toJson, {any}}},
        {"list", 32, {list, {any}, true}},
        {"append", 32, {append, {"[]interface {}", any}, true}},
        {"dict", 32, {dict, {any}, true}},
        {"now", 33,
            {[now](const ValueList&) -> Result<Value> {
                 return Value(gotemplate::types::time, gotemplate::GoTime::from({now(), 0}));
             },
                {}}},
        {"toDate", 34, {toDate<false>, {string, string}}},
        {"mustToDate", 34, {toDate<true>, {string, string}}},
        {"base64encode", 34, {change<toUrlBase64>, {string}}},
        {"base64decode", 34, {fromUrlBase64, {string}}},
        // Templates puts the labels of the group behind it.
        {"routeLabels", 34, {[](const ValueList&) -> Result<Value> { return Value(""); }, {string}}},
    };
}

} // namespace template_functions

gotemplate::FunctionMap notificationFunctions(const Traits& traits, std::function<Time()> now)
{
    if (!now)
        now = [] { return zeroTime; };
    gotemplate::FunctionMap known;
    for (auto& one : template_functions::allFunctions(now))
        if (traits.isAtLeast(one.since))
            known.emplace(one.name, std::move(one.function));
    if (traits.isFutureRelease)
        known[gotemplate::fallbackFunctionName] = {
            [](const gotemplate::ValueList&) -> Result<gotemplate::Value> { return gotemplate::Value(""); },
            {"interface {}"}, true};
    return known;
}

std::string laterFunctionHint(const std::string& error, const Traits& traits)
{
    static const auto all = template_functions::allFunctions([] { return zeroTime; });
    for (const auto& one : all)
        if (!traits.isAtLeast(one.since) && error.ends_with("function " + goQuote(one.name) + " not defined"))
            return ": " + knownSinceText(one.since);
    return {};
}

} // namespace halab::alertmanager
