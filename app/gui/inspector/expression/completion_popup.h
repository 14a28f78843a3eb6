#pragma once

// The list beneath the cursor with what may be written there, and a line about the chosen one. It floats over the window
// and never takes the focus: the editor keeps the keys and tells it where to go.

#include "gui/inspector/expression/completions.h"

#include <QAbstractListModel>
#include <QFrame>

class QLabel;
class QListView;

namespace halab::app {

class CompletionModel : public QAbstractListModel {
    Q_OBJECT

public:
    using QAbstractListModel::QAbstractListModel;

    void set(const QList<Completion>& completions);
    const QList<Completion>& completions() const { return m_completions; }
    int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : int(m_completions.size()); }
    QVariant data(const QModelIndex& index, int role) const override;

private:
    QList<Completion> m_completions;
};

class WrapLabel;

class CompletionPopup : public QFrame {
    Q_OBJECT

public:
    /// `window`: whom it floats over.
    explicit CompletionPopup(QWidget* window);

    /// Beside the text at `anchor` (of the window's coordinates): below where there is room, otherwise above.
    void offer(const QList<Completion>& completions, const QRect& anchor);
    const QList<Completion>& completions() const { return m_model->completions(); }
    Completion current() const;
    void move(int rows);
    /// By the keys that walk through a list; false for any other.
    bool walk(int key);
    QListView* list() const { return m_list; }

Q_SIGNALS:
    void chosen(); ///< the current one, by a click

private:
    void showCurrent();
    void place();
    void applyTheme();

    CompletionModel* m_model = nullptr;
    QListView* m_list = nullptr;
    QLabel* m_signature = nullptr;
    WrapLabel* m_help = nullptr;
    QFrame* m_about = nullptr;
    QRect m_anchor;
};

} // namespace halab::app
