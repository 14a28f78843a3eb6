// series, labels, label values. The head is all there is: it answers for its whole range, or not at all, where the
// original answers by blocks.

#include "prometheus/api/api.h"

#include "base/gotext.h"
#include "base/json_quote.h"
#include "base/utf8.h"
#include "promql/parser.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <memory>
#include <span>
#include <string_view>

namespace halab::prometheus {

namespace {

using MatcherSets = std::vector<std::vector<model::Matcher>>;

std::expected<MatcherSets, std::string> readMatcherSets(
    const ApiParameters& parameters, const promql::Semantics& semantics)
{
    MatcherSets sets;
    for (const std::string& text : parameters.all("match[]")) {
        auto matchers = promql::parseMetricSelector(text, semantics);
        if (!matchers)
            return std::unexpected(matchers.error().message);
        sets.push_back(std::move(*matchers));
    }
    const auto isAll = [](const auto& set) {
        return std::all_of(set.begin(), set.end(), [](const auto& m) { return m.matchesEmpty(); });
    };
    if (std::any_of(sets.begin(), sets.end(), isAll))
        return std::unexpected(std::string("match[] must contain at least one non-empty matcher"));
    return sets;
}

/// A name that a client could not write, as `U__a_2e_b`: an underscore is written twice, other signs by their number.
std::string unescapedName(const std::string& text)
{
    if (!text.starts_with("U__"))
        return text;
    std::string name;
    for (std::size_t i = 3; i < text.size(); ++i) {
        if (text[i] != '_') {
            name += text[i];
            continue;
        }
        const auto end = text.find('_', i + 1);
        if (end == std::string::npos)
            return text;
        std::uint32_t sign = 0;
        const auto [last, error] = std::from_chars(text.data() + i + 1, text.data() + end, sign, 16);
        if (end == i + 1)
            name += '_';
        else if (error != std::errc{} || last != text.data() + end)
            return text;
        else
            appendUtf8(name, sign);
        i = end;
    }
    return name;
}

struct TimeWindow {
    std::int64_t start = 0, end = 0;
};

std::expected<TimeWindow, ApiError> readWindow(const ApiParameters& parameters)
{
    const auto start = parameters.time("start", apiTimeMin);
    HALAB_TRY(start);
    const auto end = parameters.time("end", apiTimeMax);
    HALAB_TRY(end);
    return TimeWindow{start->milliseconds(), end->milliseconds()};
}

/// `limit`: 0 = all.
std::string jsonStrings(const std::vector<std::string_view>& texts, std::size_t limit)
{
    const bool isCut = limit > 0 && texts.size() > limit;
    const auto shown = std::span(texts).first(isCut ? limit : texts.size());
    std::size_t size = 2 + sizeof truncatedFields;
    for (const auto text : shown)
        size += text.size() + 3;
    std::string out;
    out.reserve(size);
    out += '[';
    for (const auto text : shown) {
        if (out.size() > 1)
            out += ',';
        json::appendQuoted(out, text);
    }
    out += ']';
    if (isCut)
        out += truncatedFields;
    return out;
}

/// The label sets of all selections: of one as they are, of several, which are in order themselves, each once.
std::string jsonSeries(const std::vector<tsdb::Selection>& selections, std::size_t limit)
{
    std::string out = "[";
    std::size_t written = 0;
    bool isCut = false;
    const auto write = [&](const model::Labels& labels) {
        isCut = limit > 0 && written == limit;
        if (isCut)
            return false;
        if (written++ > 0)
            out += ',';
        appendLabels(out, labels);
        return true;
    };
    if (selections.size() == 1) {
        for (std::size_t i = 0; i < selections[0].size() && write(selections[0].labels(i)); ++i) { }
    } else {
        std::vector<model::Labels> found;
        for (const auto& selection : selections) {
            const auto before = static_cast<std::ptrdiff_t>(found.size());
            found.reserve(found.size() + selection.size());
            for (std::size_t i = 0; i < selection.size(); ++i)
                found.push_back(selection.labels(i));
            std::inplace_merge(found.begin(), found.begin() + before, found.end());
        }
        const auto end = std::unique(found.begin(), found.end());
        for (auto labels = found.begin(); labels != end && write(*labels); ++labels) { }
    }
    return std::move(out) + "]" + (isCut ? truncatedFields : "");
}

/// What `read` gives for each set of matchers, or once without any; sorted, without duplicates.
template<typename Read>
std::vector<std::string_view> unionOf(const MatcherSets& sets, Read read)
{
    if (sets.empty())
        return read(std::vector<model::Matcher>());
    std::vector<std::string_view> all = read(sets.front());
    for (auto set = sets.begin() + 1; set != sets.end(); ++set) {
        const std::vector<std::string_view> more = read(*set);
        std::vector<std::string_view> both;
        std::set_union(all.begin(), all.end(), more.begin(), more.end(), std::back_inserter(both));
        all = std::move(both);
    }
    return all;
}

} // namespace

std::expected<Api::Reading, ApiError> Api::series(const ApiParameters& parameters) const
{
    const auto form = parameters.checkedForm();
    HALAB_TRY(form);
    if (form->all("match[]").empty())
        return badData("no match[] parameter provided");
    const auto limit = form->limit(251);
    HALAB_TRY(limit);
    const auto window = readWindow(*form);
    HALAB_TRY(window);
    const auto sets = readMatcherSets(*form, m_sources.services.semantics());
    if (!sets)
        return invalidParameter("match[]", sets.error());
    // Those of several selectors are merged, and for that sorted.
    const bool isSorted = m_sources.services.options.traits().sortsSeries || sets->size() > 1;
    const auto order = isSorted ? tsdb::Order::Labels : tsdb::Order::Creation;
    return Reading([&head = m_sources.services.head, sets = *sets, window = *window, limit = *limit, order] {
        const auto selections = std::make_shared<std::vector<tsdb::Selection>>();
        std::size_t series = 0;
        for (const auto& set : sets) {
            selections->push_back(head.select(set, window.start, window.end, tsdb::Want::Labels, order));
            series += selections->back().size();
        }
        return JsonMaterial{.write = [selections, limit] { return jsonSeries(*selections, limit); },
            .isShort = series <= AsyncResponseQueue::smallResponseSeriesMax};
    });
}

ApiResult Api::labelNames(const ApiParameters& parameters, const http::PathParameters&) const
{
    const auto limit = parameters.limit(251);
    HALAB_TRY(limit);
    const auto window = readWindow(parameters);
    HALAB_TRY(window);
    const auto sets = readMatcherSets(parameters, m_sources.services.semantics());
    if (!sets)
        return badData(sets.error());
    const tsdb::Head& head = m_sources.services.head;
    if (!head.overlaps(window->start, window->end))
        return "[]";
    return jsonStrings(unionOf(*sets, [&](const std::vector<model::Matcher>& set) { return head.labelNames(set); }), *limit);
}

ApiResult Api::labelValues(const ApiParameters& parameters, const http::PathParameters& path) const
{
    const auto named = path.find("name");
    std::string name = named == path.end() ? "" : named->second;
    const bool isModern = m_sources.services.options.traits().allowsUtf8Names;
    if (isModern)
        name = unescapedName(name);
    if (isModern ? name.empty() || !isValidUtf8(name) : !model::isValidLabelName(name))
        return badData("invalid label name: " + goQuote(name));
    const auto limit = parameters.limit(251);
    HALAB_TRY(limit);
    const auto window = readWindow(parameters);
    HALAB_TRY(window);
    const auto sets = readMatcherSets(parameters, m_sources.services.semantics());
    if (!sets)
        return badData(sets.error());
    const tsdb::Head& head = m_sources.services.head;
    if (!head.overlaps(window->start, window->end))
        return "[]";
    return jsonStrings(unionOf(*sets, [&](const std::vector<model::Matcher>& set) { return head.labelValues(name, set); }), *limit);
}

ApiResult Api::dropSeries(const ApiParameters&, const http::PathParameters&) const
{
    return std::unexpected(ApiError{ApiErrorType::Internal, "not implemented"});
}

} // namespace halab::prometheus
