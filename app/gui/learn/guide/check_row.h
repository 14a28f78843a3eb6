#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

namespace halab::app {

class DurationBreakdownBar;
class RowMark;
class ScoreBar;
class WrapLabel;

/// One check: its mark, its name, and its timing and result. The tooltip has its points.
class CheckRow : public QWidget {
    Q_OBJECT

public:
    explicit CheckRow(QWidget* parent = nullptr);
    void show(const lab::CheckView& check);

private:
    void showBreakdown(const std::vector<lab::LatencyPart>& parts);

    RowMark* m_mark = nullptr;
    WrapLabel* m_title = nullptr;
    WrapLabel* m_text = nullptr;
    ScoreBar* m_bar = nullptr;
    DurationBreakdownBar* m_breakdown = nullptr; ///< Created when a check first has a breakdown of its time.
};

} // namespace halab::app
