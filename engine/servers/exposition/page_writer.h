#pragma once

// A page in either format, as prometheus/common's expfmt writes it: text 0.0.4 and OpenMetrics 1.0. The two differ in
// names (a counter's family goes without _total in OpenMetrics, its sample with it), escapes in HELP, numbers of
// bounds and values (1.0 where the text format has 1), timestamps (seconds instead of milliseconds) and # EOF.

#include "exposition/parser.h"
#include "exposition/registry.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::exposition {

/// Floats of OpenMetrics show that they are floats: 1.0, 1e+06, +Inf.
std::string openMetricsFloat(double value);

class PageWriter {
public:
    /// `quotesNames`: those that not every reader knows stand in quotes; else all are written as they are.
    explicit PageWriter(Format format = Format::Text, bool quotesNames = true)
        : m_format(format), m_quotesNames(quotesNames)
    {
    }

    void head(std::string_view name, std::string_view help, std::string_view type);
    /// The TYPE line alone.
    void type(std::string_view name, std::string_view type);

    /// name{a="x",b="y"} value; `extra` is a last label (le, quantile) where its name is not empty. A `count` is a
    /// whole number in both formats.
    void sample(std::string_view name, const std::vector<std::string>& labelNames, const LabelValues& values, double value,
        std::string_view extraName = {}, std::string_view extraValue = {}, bool isCount = false);
    /// The same of labels in the order given, with its time in milliseconds. Names that not every reader knows stand in
    /// quotes: {"a.b","c.d"="x"}.
    void sample(std::string_view name, const LabelViews& labels, double value, std::optional<std::int64_t> timestamp);
    /// A counter's sample.
    void counter(std::string_view name, const std::vector<std::string>& labelNames, const LabelValues& values, double value);

    void histogram(std::string_view name, const std::vector<std::string>& labelNames, const LabelValues& values,
        const Histogram& histogram);
    void summary(std::string_view name, const std::vector<std::string>& labelNames, const LabelValues& values,
        const Summary& summary);

    void reserve(std::size_t bytes) { m_text.reserve(bytes); }
    /// The page so far.
    std::string_view lines() const { return m_text; }
    /// Lines that a writer of this format has written before.
    void repeat(std::string_view lines) { m_text += lines; }

    /// The page, ended as its format wants.
    std::string take();

private:
    std::string_view familyName(std::string_view name, std::string_view type) const;
    bool isPlain(std::string_view name) const;
    void writeName(std::string_view name);
    void label(std::string_view name, std::string_view value, bool isFirst);
    void value(double value, bool isCount);
    std::string bound(double value) const;

    Format m_format;
    bool m_quotesNames;
    std::string m_text;
};

} // namespace halab::exposition
