#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

class QGridLayout;
class QLabel;

namespace halab::app {

class RowMark;
class ScoreBar;
class WrapLabel;

/// One check: its mark, its name, the time it took or the window it has, its points, and what it says.
class CheckRow : public QWidget {
    Q_OBJECT

public:
    static int pointsWidth();

    explicit CheckRow(QWidget* parent = nullptr);
    void show(const lab::CheckView& check);
    /// The calm look: the time is a sentence below the name, and points are the business of the bar over the work.
    void setCalm(bool isCalm);
    /// In the guide of a small window names need all of the line: what else there is stands below.
    static bool isNarrow(int width);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void arrange();

    bool m_isNarrow = false, m_isCalm = false;
    QGridLayout* m_grid = nullptr;
    RowMark* m_mark = nullptr;
    WrapLabel* m_title = nullptr;
    QLabel* m_time = nullptr;
    QLabel* m_points = nullptr;
    WrapLabel* m_text = nullptr;
    ScoreBar* m_bar = nullptr;
};

} // namespace halab::app
