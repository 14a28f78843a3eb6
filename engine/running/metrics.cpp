#include "running/metrics.h"

#include "exposition/parser.h"

namespace halab::running {

Metrics::Metrics(std::string_view page, const std::set<std::string_view>& wanted)
{
    const auto parser = exposition::makeParser(page, exposition::Format::Text, exposition::Rules::V3);
    auto kind = parser->next();
    for (; kind && *kind != exposition::EntryKind::End; kind = parser->next())
        if (*kind == exposition::EntryKind::Series && wanted.contains(parser->metricName()))
            m_samples[std::string(parser->metricName())].push_back(
                {.labels = parser->labels(), .value = parser->value()});
    m_isWhole = kind.has_value();
}

const std::vector<Metrics::Sample>& Metrics::all(const std::string& name) const
{
    static const std::vector<Sample> none;
    const auto found = m_samples.find(name);
    return found == m_samples.end() ? none : found->second;
}

std::optional<double> Metrics::one(const std::string& name) const
{
    const auto& samples = all(name);
    return samples.empty() ? std::nullopt : std::optional(samples.front().value);
}

double Metrics::sum(const std::string& name) const
{
    double out = 0;
    for (const Sample& sample : all(name))
        out += sample.value;
    return out;
}

std::map<std::string, double> Metrics::by(const std::string& label, const std::string& name) const
{
    std::map<std::string, double> out;
    for (const Sample& sample : all(name))
        out[std::string(sample.labels.get(label))] += sample.value;
    return out;
}

} // namespace halab::running
