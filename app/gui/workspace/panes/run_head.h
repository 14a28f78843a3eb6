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

/// The bar over a run's panes. A lab and a recording put into it what they need; both have a title, a clock, and
/// buttons whose pictures have the colours of the theme.
class RunHead : public QFrame {
    Q_OBJECT

public:
    explicit RunHead(QWidget* parent);

    QToolButton* addButton(const char* name, Symbol symbol, const QString& text, const QString& keys);
    QHBoxLayout* row() const { return m_row; }
    QHBoxLayout* upperRow() const; ///< empty, unless the title needs a line of its own
    ElidedLabel* title() const { return m_title; }
    QLabel* clock() const { return m_clock; }
    /// The run's time at the moment that is shown.
    void showClock(const Playhead& playhead);
    /// A label for what is not live.
    static void dressAsPast(QLabel& label);

private:
    void applyTheme();

    QList<std::pair<QToolButton*, Symbol>> m_buttons;
    QHBoxLayout* m_row;
    ElidedLabel* m_title;
    QLabel* m_clock;
};

} // namespace halab::app
