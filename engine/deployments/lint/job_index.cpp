#include "lint/job_index.h"

#include "lint/expressions.h"

#include <algorithm>

namespace halab::lint {

JobIndex::JobIndex(const deploy::PrometheusSetup& setup)
{
    for (const deploy::ScrapeJob& job : setup.jobs) {
        m_all.push_back(&job);
        (job.name.known ? m_byName[job.name.value] : m_unnamed).push_back(&job);
    }
}

std::vector<const deploy::ScrapeJob*> JobIndex::jobsOf(const promql::VectorSelector& selector) const
{
    if (!std::ranges::contains(selector.matchers, "job", &model::Matcher::name))
        return m_all;
    const auto exact = std::ranges::find_if(selector.matchers, [](const model::Matcher& matcher) {
        return matcher.name() == "job" && matcher.type() == model::Matcher::Type::Equal;
    });
    const bool hasExactName = exact != selector.matchers.end();
    auto out = hasExactName ? m_unnamed : m_all;
    if (const auto named = hasExactName ? m_byName.find(exact->value()) : m_byName.end(); named != m_byName.end()) {
        out.append_range(named->second);
        std::ranges::sort(out);
    }
    std::erase_if(out, [&](const deploy::ScrapeJob* job) { return !mayMatchJob(selector, *job); });
    return out;
}

} // namespace halab::lint
