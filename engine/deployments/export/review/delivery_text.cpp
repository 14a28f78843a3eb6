#include "export/review/delivery_text.h"

#include "base/human_duration.h"
#include "base/text.h"
#include "export/documents/markdown.h"

#include <cctype>
#include <map>
#include <utility>

namespace halab::exports {

namespace {

std::string describeFrequency(const ReceiverDelivery& delivery)
{
    const std::size_t count = delivery.notificationCount;
    return (count == 1 ? "" : std::to_string(count) + " notifications ") + "every " +
        formatHumanDuration(delivery.repeatInterval);
}

/// How often the input notifies each receiver of one rule's alerts.
class EarlierFrequencies {
public:
    /// `rule` may be nullptr.
    EarlierFrequencies(const AlertRouting& routing, const RoutedRule* rule)
    {
        for (std::size_t i = 0; rule != nullptr && i < rule->alerts.size(); ++i)
            for (const auto& [receiver, delivery] : rule->alerts[i].delivery.receivers)
                for (const std::string& job : {routing.jobOf(rule->alerts[i]), std::string()})
                    m_textsByJob[job][receiver].insert(describeFrequency(delivery));
    }

    /// Returns a text such as " (before: every 5 min)", or an empty string if the frequency has been `now` already.
    std::string describeChange(const std::string& job, const std::string& receiver, const std::string& now)
    {
        const auto& texts = m_textsByJob[m_textsByJob.contains(job) ? job : std::string()][receiver];
        return texts.contains(now) ? "" : " (before: " + (texts.empty() ? "nothing" : *texts.begin()) + ")";
    }

private:
    /// By job and receiver. The empty name stands for all jobs.
    std::map<std::string, std::map<std::string, std::set<std::string>>> m_textsByJob;
};

/// Returns a clause such as "it notifies `pager` every 4 h".
std::string describeOutcome(const AlertDelivery& delivery, const std::string& job, EarlierFrequencies& earlier)
{
    if (!delivery.areRoutesKnown)
        return "your files do not show its route";
    std::vector<std::string> parts;
    for (const auto& [name, receiver] : delivery.receivers)
        if (const std::string now = describeFrequency(receiver); !receiver.integrations.empty())
            parts.push_back(markdownCode(name) + " " + now + earlier.describeChange(job, name, now));
    return "it notifies " + (parts.empty() ? "nobody" : joined(parts));
}

/// Whether the alerts are only possible, and their outcome.
using OutcomeKey = std::pair<bool, std::string>;

/// Returns a text such as "the jobs `node`, `shop` (some targets)".
std::string nameJobs(const std::set<std::string>& jobs, const std::map<std::string, std::set<OutcomeKey>>& outcomes)
{
    std::vector<std::string> names;
    for (const std::string& job : jobs)
        if (!job.empty())
            names.push_back(markdownCode(job) + (outcomes.at(job).size() > 1 ? " (some targets)" : ""));
    const std::string others = "alerts without a target's labels";
    return names.empty()
        ? others
        : (names.size() == 1 ? "the job " : "the jobs ") + joined(names) + (jobs.contains("") ? " and " + others : "");
}

} // namespace

std::string describeRuleDelivery(
    const AlertRouting& before, const std::string& nameBefore, const AlertRouting& after, const std::string& nameAfter)
{
    const RoutedRule* rule = after.findRule(nameAfter);
    if (rule == nullptr || rule->alerts.empty())
        return "It is never sent, because no target matches or relabelling drops it.";
    EarlierFrequencies earlier(before, before.findRule(nameBefore));
    std::map<OutcomeKey, std::set<std::string>> jobsByOutcome;
    std::map<std::string, std::set<OutcomeKey>> outcomesByJob;
    std::set<std::string> outcomes;
    for (const RoutedAlert& alert : rule->alerts) {
        const std::string job = after.jobOf(alert);
        const OutcomeKey key(!alert.isLikely, describeOutcome(alert.delivery, job, earlier));
        jobsByOutcome[key].insert(job);
        outcomesByJob[job].insert(key);
        outcomes.insert(key.second);
    }
    std::vector<std::string> sentences;
    if (outcomes.size() == 1) {
        sentences.push_back(*outcomes.begin() + ".");
        sentences.back().front() = static_cast<char>(std::toupper(sentences.back().front()));
    } else {
        for (const auto& [key, jobs] : jobsByOutcome)
            sentences.push_back("For " + nameJobs(jobs, outcomesByJob) +
                (key.first ? ", if the metric exists there, " : ", ") + key.second + ".");
    }
    if (!rule->isExact && after.rows.size() > 1)
        sentences.emplace_back("It may take another route, because its expression can change labels.");
    if (!rule->isComplete)
        sentences.emplace_back("It has too many targets with different labels, so only some were evaluated.");
    return joined(sentences, " ");
}

} // namespace halab::exports
