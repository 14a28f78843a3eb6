#pragma once

// What the linter has against the nodes, below the check that asks it: the worst first, each with the way to its place.
// While somebody types it is about what stands in the editors.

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
    /// Of what is written and not sent; nothing while there is no such thing.
    void showDraft(const std::optional<std::vector<lab::LintFinding>>& findings);

Q_SIGNALS:
    void placeWanted(const QString& node, const QString& file, int line); ///< no file: the node's flags

private:
    void arrange();
    QWidget* row(const lab::LintFinding& finding);

    std::optional<lab::LintWish> m_wish;
    std::vector<lab::LintFinding> m_found, m_shown;
    std::optional<std::vector<lab::LintFinding>> m_draft;
    QWidget* m_rows = nullptr;
    QVBoxLayout* m_column = nullptr;
    WrapLabel* m_note = nullptr;
};

} // namespace halab::app
