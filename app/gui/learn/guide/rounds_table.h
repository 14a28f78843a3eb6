#pragma once

// A live table of a step's failure rounds: what failed, how many notifications were sent, and after what delay.

#include "exercise/guide_view.h"

#include <QList>
#include <QWidget>

#include <vector>

class QLabel;
class QVBoxLayout;

namespace halab::app {

class RowMark;
class WrapLabel;

/// One row of a RoundsTable: either the column headers or the result of one round. A round repeats the step's
/// experiment with a particular failure.
class RoundRow : public QWidget {
    Q_OBJECT

public:
    explicit RoundRow(QWidget* parent = nullptr);

    void showAsHeader();
    void show(const lab::RoundView& round);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void updateColumnVisibility();

    bool m_isHeader = false;
    RowMark* m_statusIcon = nullptr;
    WrapLabel* m_title = nullptr;
    QLabel* m_sentCountLabel = nullptr;
    QLabel* m_delayLabel = nullptr;
    QLabel* m_points = nullptr;
    /// Shows the notification count and the delay in one line when the row is too narrow for columns.
    WrapLabel* m_compactSummary = nullptr;
    WrapLabel* m_failureLabel = nullptr;
};

class RoundsTable : public QWidget {
    Q_OBJECT

public:
    explicit RoundsTable(QWidget* parent = nullptr);
    void show(const std::vector<lab::RoundView>& rounds);

private:
    QVBoxLayout* m_column = nullptr;
    QList<RoundRow*> m_rows;
};

} // namespace halab::app
