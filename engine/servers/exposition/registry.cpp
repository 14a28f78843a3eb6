#include "exposition/registry.h"

#include "exposition/page_writer.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <iterator>
#include <limits>
#include <numeric>
#include <variant>

namespace halab::exposition {

namespace {

    constexpr std::size_t summaryKept = 500;

    /// Positions of the label names in sorted order, in which the page shows them.
    std::vector<std::size_t> sortedOrder(const std::vector<std::string>& labelNames)
    {
        std::vector<std::size_t> order(labelNames.size());
        std::iota(order.begin(), order.end(), std::size_t{0});
        std::sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return labelNames[a] < labelNames[b]; });
        return order;
    }

} // namespace

Histogram::Histogram(const std::vector<double>& upperBounds)
    : m_bounds(upperBounds)
    , m_counts(upperBounds.size() + 1)
{
    assert(std::is_sorted(m_bounds.begin(), m_bounds.end()));
}

void Histogram::observe(double value)
{
    const auto bucket = std::lower_bound(m_bounds.begin(), m_bounds.end(), value) - m_bounds.begin();
    ++m_counts[static_cast<std::size_t>(bucket)];
    m_sum += value;
    ++m_count;
}

void Summary::observe(double value)
{
    if (m_recent.size() < summaryKept)
        m_recent.push_back(value);
    else
        m_recent[m_next] = value;
    m_next = (m_next + 1) % summaryKept;
    m_sum += value;
    ++m_count;
}

double Summary::quantile(double q) const
{
    if (m_recent.empty())
        return std::numeric_limits<double>::quiet_NaN();
    auto sorted = m_recent;
    const auto rank = static_cast<std::size_t>(std::ceil(static_cast<double>(sorted.size()) * q));
    const auto at = sorted.begin() + static_cast<std::ptrdiff_t>(rank > 0 ? rank - 1 : 0);
    std::nth_element(sorted.begin(), at, sorted.end());
    return *at;
}

/// One name with its series. Keys are the label values in the order of the sorted label names, so
/// that the maps have the page's order.
struct Registry::Family {
    std::string name, type, help;
    std::vector<std::string> labelNames; ///< sorted
    std::vector<std::size_t> order;      ///< from sorted to declared position
    using Scalars = std::map<LabelValues, Scalar>;
    Scalars scalars;
    std::map<LabelValues, Histogram> histograms;
    std::map<LabelValues, Summary> summaries;
    std::vector<Collect> collectors;
    Collect::result_type collected; ///< The collectors' last result.
    double collectedVersion = 0;    ///< Changes whenever the lines of a family with collectors may change.

    LabelValues key(const LabelValues& values) const
    {
        assert(values.size() == order.size());
        LabelValues sorted;
        sorted.reserve(order.size());
        for (const auto position : order)
            sorted.push_back(values[position]);
        return sorted;
    }

    /// Asks the collectors, and returns the new `collectedVersion`.
    double collect()
    {
        Collect::result_type current = collectors.front()();
        for (std::size_t i = 1; i < collectors.size(); ++i)
            std::ranges::move(collectors[i](), std::back_inserter(current));
        if (scalars.empty() && current == collected)
            return collectedVersion;
        collected = std::move(current);
        return ++collectedVersion;
    }

    void writeCollected(PageWriter& page) const
    {
        auto all = scalars;
        for (const auto& [values, value] : collected)
            all[key(values)].set(value);
        if (!all.empty()) // a family without series is not on the page
            page.head(name, help, type);
        for (const auto& [values, scalar] : all)
            writeScalar(values, scalar, page);
    }

    void writeScalar(const LabelValues& values, const Scalar& scalar, PageWriter& page) const
    {
        if (type == "counter")
            page.counter(name, labelNames, values, scalar.value());
        else
            page.sample(name, labelNames, values, scalar.value());
    }
};

/// Caches the text of /metrics. The text is divided into sections, usually one per series. update() formats only the
/// sections whose values have changed, and copies the others from the previous text.
class Registry::Page {
public:
    Page(const Families& families, const std::set<std::string>& exposedNames, Format format) : m_format(format)
    {
        for (const auto& [name, family] : families) {
            if (!exposedNames.empty() && !exposedNames.contains(name))
                continue;
            if (!family->collectors.empty()) {
                m_sections.push_back({.family = family.get(), .source = Collected{}});
                continue;
            }
            if (!family->scalars.empty() || !family->histograms.empty() || !family->summaries.empty())
                m_sections.push_back({.family = family.get(), .source = Head{}});
            addSeries(*family, family->scalars);
            addSeries(*family, family->histograms);
            addSeries(*family, family->summaries);
        }
    }

    Format format() const { return m_format; }

    const std::string& update()
    {
        PageWriter page(m_format);
        page.reserve(m_text.size() + m_text.size() / 16);
        const std::string_view previous = m_text;
        std::size_t unchangedBegin = 0, unchangedEnd = 0;
        for (auto& section : m_sections) {
            const double state = section.currentState();
            if (state == section.state) {
                unchangedEnd += section.size;
                continue;
            }
            page.repeat(previous.substr(unchangedBegin, unchangedEnd - unchangedBegin));
            unchangedBegin = unchangedEnd += section.size;
            const std::size_t begin = page.lines().size();
            section.write(page);
            section.state = state;
            section.size = page.lines().size() - begin;
        }
        page.repeat(previous.substr(unchangedBegin, unchangedEnd - unchangedBegin));
        m_text = page.take();
        return m_text;
    }

private:
    struct Head {};      ///< The HELP and TYPE lines of a family.
    struct Collected {}; ///< A whole family that has collectors.

    struct Section {
        Family* family = nullptr;
        std::variant<Head, Collected, const Scalar*, const Histogram*, const Summary*> source;
        const LabelValues* values = nullptr;
        /// The value of currentState() at the last write. Starts as NaN, so that the first update writes the section.
        double state = std::numeric_limits<double>::quiet_NaN();
        std::size_t size = 0; ///< The section's bytes in the last page.

        /// Returns a number for detecting changes: a scalar's value, an observation count, or the collectors' version.
        double currentState() const
        {
            if (const auto* scalar = std::get_if<const Scalar*>(&source))
                return (*scalar)->value();
            if (const auto* histogram = std::get_if<const Histogram*>(&source))
                return static_cast<double>((*histogram)->count());
            if (const auto* summary = std::get_if<const Summary*>(&source))
                return static_cast<double>((*summary)->count());
            return std::holds_alternative<Collected>(source) ? family->collect() : 0;
        }

        void write(PageWriter& page) const
        {
            if (const auto* scalar = std::get_if<const Scalar*>(&source))
                family->writeScalar(*values, **scalar, page);
            else if (const auto* histogram = std::get_if<const Histogram*>(&source))
                page.histogram(family->name, family->labelNames, *values, **histogram);
            else if (const auto* summary = std::get_if<const Summary*>(&source))
                page.summary(family->name, family->labelNames, *values, **summary);
            else if (std::holds_alternative<Collected>(source))
                family->writeCollected(page);
            else
                page.head(family->name, family->help, family->type);
        }
    };

    template <class Metric> void addSeries(Family& family, const std::map<LabelValues, Metric>& series)
    {
        for (const auto& [values, metric] : series)
            m_sections.push_back({.family = &family, .source = &metric, .values = &values});
    }

    Format m_format;
    std::vector<Section> m_sections;
    std::string m_text;
};

Registry::Registry() = default;
Registry::~Registry() = default;

template <class Metric, class... Arguments>
Metric& Registry::findOrAdd(std::map<LabelValues, Metric>& series, LabelValues key, const Arguments&... arguments)
{
    const auto [at, isNew] = series.try_emplace(std::move(key), arguments...);
    if (isNew)
        m_page.reset();
    return at->second;
}

Registry::Family& Registry::family(
    std::string_view type, std::string_view name, std::string_view help, const std::vector<std::string>& labelNames)
{
    auto at = m_families.find(name);
    if (at == m_families.end()) {
        auto made = std::make_unique<Family>();
        made->name = name;
        made->type = type;
        made->help = help;
        made->order = sortedOrder(labelNames);
        for (const auto position : made->order)
            made->labelNames.push_back(labelNames[position]);
        at = m_families.emplace(name, std::move(made)).first;
    }
    assert(at->second->type == type);
    return *at->second;
}

Scalar& Registry::counter(
    std::string_view name, std::string_view help, const std::vector<std::string>& labelNames, const LabelValues& values)
{
    auto& declared = family("counter", name, help, labelNames);
    return findOrAdd(declared.scalars, declared.key(values));
}

Scalar& Registry::gauge(
    std::string_view name, std::string_view help, const std::vector<std::string>& labelNames, const LabelValues& values)
{
    auto& declared = family("gauge", name, help, labelNames);
    return findOrAdd(declared.scalars, declared.key(values));
}

Histogram& Registry::histogram(std::string_view name, std::string_view help, const std::vector<double>& upperBounds,
    const std::vector<std::string>& labelNames, const LabelValues& values)
{
    auto& declared = family("histogram", name, help, labelNames);
    return findOrAdd(declared.histograms, declared.key(values), upperBounds);
}

Summary& Registry::summary(std::string_view name, std::string_view help, const std::vector<double>& quantiles,
    const std::vector<std::string>& labelNames, const LabelValues& values)
{
    auto& declared = family("summary", name, help, labelNames);
    return findOrAdd(declared.summaries, declared.key(values), quantiles);
}

void Registry::collect(std::string_view type, std::string_view name, std::string_view help,
    const std::vector<std::string>& labelNames, Collect collect)
{
    family(type, name, help, labelNames).collectors.push_back(std::move(collect));
    m_page.reset();
}

void Registry::remove(std::string_view name, const LabelValues& values)
{
    const auto at = m_families.find(name);
    if (at == m_families.end())
        return;
    const auto key = at->second->key(values);
    if (at->second->scalars.erase(key) + at->second->histograms.erase(key) + at->second->summaries.erase(key) > 0)
        m_page.reset();
}

void Registry::exposeOnly(const std::set<std::string>& names)
{
    m_exposedNames = names;
    m_page.reset();
}

std::string Registry::write(Format format) const
{
    if (!m_page || m_page->format() != format)
        m_page = std::make_shared<Page>(m_families, m_exposedNames, format);
    const auto page = m_page; // a collector that adds a series resets the member
    return page->update();
}

} // namespace halab::exposition
