#include "gui/inspector/configuration/draft_linter.h"

#include "gui/inspector/configuration/line_difference.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/platform/engine_thread.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

std::vector<lab::LintFilter> stepLintFilters(const lab::StepView* step)
{
    std::vector<lab::LintFilter> filters;
    if (step)
        for (const auto& check : step->checks)
            if (check.lintFilter)
                filters.push_back(*check.lintFilter);
    return filters;
}

} // namespace

void DraftLinter::clear()
{
    m_input.clear();
    m_fileFindings.clear();
    m_guideFindings.clear();
}

void DraftLinter::setStep(const lab::GuideView& guide, const lab::StepView* step)
{
    const bool wasSuppressed = isSuppressed();
    const auto oldFilters = std::exchange(m_filters, stepLintFilters(step));
    m_isExercise = !guide.steps.empty() && !guide.finished;
    m_showsFixAdvice = !step || std::ranges::all_of(step->hints, &lab::HintView::shown);
    if (isSuppressed() != wasSuppressed || m_filters != oldFilters) {
        m_input.clear();
        m_fileFindings.clear();
    }
}

void DraftLinter::lint(const std::string& labFolder, const QList<EditedNode>& nodes)
{
    if (m_isRunning || nodes == m_input)
        return;
    m_isRunning = true;
    m_input = nodes;
    runAsync([this, alive = std::weak_ptr(m_lifetimeToken), labFolder, nodes, filters = m_filters] {
        callLater(QCoreApplication::instance(),
            [this, alive, nodes, forFiles = lintEditedNodes(labFolder, nodes, filters),
                forGuide = lintForGuide(labFolder, nodes)] {
                if (alive.expired())
                    return;
                m_isRunning = false;
                if (m_input == nodes) {
                    m_fileFindings = forFiles;
                    m_guideFindings = forGuide;
                }
                m_onFinished();
            });
    });
}

QList<EditorFinding> DraftLinter::mergeFindings(
    const QString& node, const NodeConfigDraft::File& file, const QList<EditorFinding>& validationFindings) const
{
    auto findings = validationFindings;
    // Warn only about lines that the student changed. The student must find the lab's mistakes unaided.
    if (isSuppressed()) {
        const auto changed = diffLines(file.edited, file.original).changed;
        findings.removeIf(
            [&](const EditorFinding& finding) { return !finding.isError && !changed.contains(finding.line); });
    }
    if (std::ranges::any_of(validationFindings, &EditorFinding::isError))
        return findings; // Lint findings wait until the file loads.
    for (const auto& finding : m_fileFindings.value({node, file.path}))
        // Avoid a duplicate message on this line.
        if (!std::ranges::contains(validationFindings, finding.line, &EditorFinding::line)) {
            findings << finding;
            if (m_isExercise) {
                findings.back().repair.reset(); // A one-click fix would teach nothing.
                findings.back().isError = false; // Red is reserved for errors that prevent loading.
            }
            if (!m_showsFixAdvice)
                findings.back().help.clear();
        }
    std::ranges::stable_sort(findings, {}, &EditorFinding::line);
    return findings;
}

} // namespace halab::app
