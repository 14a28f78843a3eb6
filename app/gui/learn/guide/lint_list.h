#pragma once

// Lists the findings of a lint check in the guide, most severe first, with links to their locations. While the student
// has unapplied edits, it lists the findings for the edited files instead.

#include "exercise/guide_view.h"

#include <QWidget>

#include <optional>
#include <vector>

class QVBoxLayout;

namespace halab::app {

class WrapLabel;

class LintList : public QWidget {
    Q_OBJECT

public:
    explicit LintList(QWidget* parent = nullptr);

    void show(const lab::CheckView& check);
    /// Shows the findings for edits that have not been applied yet. Pass std::nullopt if there are no such edits.
    void showDraftFindings(const std::optional<std::vector<lab::LintFinding>>& findings);

Q_SIGNALS:
    /// Asks to show a line of one of the node's files, or the node's flags if `file` is empty.
    void configLocationRequested(const QString& node, const QString& file, int line);

private:
    void updateRows();
    QWidget* makeRow(const lab::LintFinding& finding);

    std::optional<lab::LintFilter> m_findingFilter;
    std::vector<lab::LintFinding> m_checkFindings, m_displayedFindings;
    std::optional<std::vector<lab::LintFinding>> m_draftFindings;
    QWidget* m_rows = nullptr;
    QVBoxLayout* m_column = nullptr;
    WrapLabel* m_note = nullptr;
};

} // namespace halab::app
