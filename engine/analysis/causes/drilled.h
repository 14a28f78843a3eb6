#pragma once

// The drill of a deployment or a lab: drill finds what breaks, and then the run of each finding is repeated to see
// why. Repairs are tried last. The members are those of lab::drill::Drill.
//
//     DeploymentDrill drill(*subjectOf(reading), {});
//     drill.finish();                        // or: while (!drill.advance()) { … }
//     const Drilled drilled = drill.result();

#include "analysis/causes/cause.h"
#include "analysis/causes/subject.h"
#include "drill/drill.h"

#include <cstddef>
#include <functional>
#include <memory>
#include <vector>

namespace halab::deploy {

struct Drilled {
    lab::drill::Report report;
    /// Of the avoidable findings, in their order; several may have one. They come when all runs are done.
    std::vector<Cause> causes;

    /// Null for an unavoidable one, and where nobody has looked yet.
    const Cause* causeOf(std::size_t finding) const;
};

class DeploymentDrill {
public:
    /// Of a budget, a fifth is kept for the causes.
    DeploymentDrill(Subject subject, lab::drill::Options options);
    ~DeploymentDrill();
    DeploymentDrill(const DeploymentDrill&) = delete;
    DeploymentDrill& operator=(const DeploymentDrill&) = delete;

    /// A step that looks for a cause takes as long as a whole run.
    bool advance();
    void finish(const std::function<void()>& progress = {}, const std::function<bool()>& isCalledOff = {});

    std::size_t runs() const;
    std::size_t runsDone() const;
    bool isExplaining() const; ///< the runs are over, and the causes are being looked for
    Drilled result() const;
    std::shared_ptr<const lab::drill::Scenario> scenario() const;
    const Subject& subject() const;

private:
    class State;
    std::unique_ptr<State> m_state;
};

} // namespace halab::deploy
