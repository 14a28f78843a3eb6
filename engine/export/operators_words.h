#pragma once

// A prometheus.yml in the words of prometheus-operator, which writes that file itself. For its custom resources and for
// the chart that holds them.

#include "base/yaml.h"
#include "deploy/line.h"
#include "export/plan.h"
#include "export/target.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

class OperatorsWords {
public:
    /// Tells `out` what has no words there.
    OperatorsWords(const Plan& plan, Export& out);

    /// externalLabels and replicaExternalLabelName
    std::string labels() const;
    std::string intervals(bool hasTimeout) const;

    struct Job {
        std::string name;
        const yaml::Node* node = nullptr;
        Lines text; ///< as the user wrote it, "- job_name: …"
        bool isSimple = false; ///< names and targets: a ScrapeConfig can say it
        bool isOfPair = false; ///< its targets are the servers themselves
    };
    const std::vector<Job>& jobs() const { return m_jobs; }

private:
    yaml::Node m_root;
    std::vector<Job> m_jobs;
};

/// The items of a list at the top of a file, from its first column on.
Lines itemsOf(const Lines& file, std::string_view key);
/// The lists of targets that jobs read, each a file of a ConfigMap: "  nodes.yml: |" and what is in it.
Lines targetLists(const Fleet& prometheus);
/// The groups of all rule files, with an empty line between them.
Lines ruleGroups(const Fleet& prometheus, bool hasOurs);

/// Flags, and secrets, as both kinds of resources take them.
std::string additionalArguments(const Fleet& fleet);
std::string secretsList(const std::vector<std::string>& names);
/// "With three Alertmanagers, two are still running while a node is drained."
std::string whyThree(const Fleet& alertmanagers);

std::string indentedText(std::string_view text, std::size_t blanks);

} // namespace halab::deploy
