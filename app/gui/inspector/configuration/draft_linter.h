#pragma once

#include "exercise/snapshot.h"
#include "gui/inspector/configuration/draft_lint.h"
#include "gui/inspector/configuration/node_config_draft.h"

#include <functional>
#include <memory>

namespace halab::app {

/// Lints the edited files and flags of all nodes on a worker thread, and decides how much of the result the current
/// step may reveal. Used by ConfigurationPage.
class DraftLinter {
public:
    /// `onFinished` is called on the GUI thread after each lint run.
    explicit DraftLinter(std::function<void()> onFinished)
        : m_onFinished(std::move(onFinished))
    {
    }

    void clear();
    /// `step` is the current step of `guide`, or nullptr.
    void setStep(const lab::GuideView& guide, const lab::StepView* step);
    /// Students must find an exercise's mistakes themselves, so linting is off unless the step has a lint check.
    bool isSuppressed() const { return m_isExercise && m_filters.empty(); }
    /// Starts a run, unless one is active or `nodes` are the same as last time.
    void lint(const std::string& labFolder, const QList<EditedNode>& nodes);
    /// Returns the findings for the editor: `validationFindings` and, if those have no errors, the lint findings.
    QList<EditorFinding> mergeFindings(
        const QString& node, const NodeConfigDraft::File& file, const QList<EditorFinding>& validationFindings) const;
    const std::vector<lab::LintFinding>& guideFindings() const { return m_guideFindings; }

private:
    std::function<void()> m_onFinished;
    QList<EditedNode> m_input;
    FindingsByNodeFile m_fileFindings;
    std::vector<lab::LintFinding> m_guideFindings;
    std::vector<lab::LintFilter> m_filters; ///< Select the findings that count for the current step.
    bool m_isRunning = false;
    bool m_isExercise = true; ///< True while the lab has steps and is not finished.
    bool m_showsFixAdvice = false; ///< In a step with hints, true only once all of them are revealed.
    std::shared_ptr<char> m_lifetimeToken = std::make_shared<char>(); ///< Tells a late result that the linter is gone.
};

} // namespace halab::app
