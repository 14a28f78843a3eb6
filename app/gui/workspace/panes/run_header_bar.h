#pragma once

#include "gui/kit/theme/shapes.h"

#include <QFrame>
#include <QList>

#include <utility>

class QHBoxLayout;
class QLabel;
class QToolButton;

namespace halab::app {

class ElidedLabel;
class Playhead;

/// The header bar above a run's panes, used by both labs and recordings. It provides a title, a clock and themed icon
/// buttons, which the owner arranges in row().
class RunHeaderBar : public QFrame {
    Q_OBJECT

public:
    explicit RunHeaderBar(QWidget* parent);

    /// Creates an icon button that follows the theme. The caller must add it to a row.
    QToolButton* addButton(const char* name, Symbol symbol, const QString& text, const QString& shortcut);
    QHBoxLayout* row() const { return m_row; }
    QHBoxLayout* upperRow() const; ///< Returns the row above row(), for a title that needs its own line.
    ElidedLabel* title() const { return m_title; }
    QLabel* clock() const { return m_clock; }
    /// Shows the playhead's lab time on the clock.
    void showClock(const Playhead& playhead);
    /// Styles `label` as a badge that marks content as not live.
    static void applyPastBadgeStyle(QLabel& label);

private:
    void applyTheme();

    QList<std::pair<QToolButton*, Symbol>> m_buttons;
    QHBoxLayout* m_row;
    ElidedLabel* m_title;
    QLabel* m_clock;
};

} // namespace halab::app
