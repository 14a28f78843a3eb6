#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

class QToolButton;

namespace halab::app {

class CheckRow;
class WrapLabel;

/// The instruction and the checks of a finished step, collapsed behind a button such as "5 checks passed". Checks with
/// a question or in a round are left to StepSummaryView.
class StepDetails : public QWidget {
    Q_OBJECT

public:
    explicit StepDetails(QWidget* parent);
    void show(const lab::StepView& step);

private:
    void updateContent();

    lab::StepView m_step;
    QToolButton* m_expandButton;
    QWidget* m_content;
    WrapLabel* m_instruction;
    QList<CheckRow*> m_rows;
};

} // namespace halab::app
