#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

class QVBoxLayout;

namespace halab::app {

/// What a finished step has to tell: what was said before beside what came, its checks with their times and
/// explanations, and what the lab did. What went wrong on the way holds no longer; only the report has it.
class StepRecord : public QWidget {
    Q_OBJECT

public:
    explicit StepRecord(QWidget* parent = nullptr);
    void show(const lab::StepView& step);
    void setCalm(bool isCalm);

Q_SIGNALS:
    void eventWanted(quint64 event);

private:
    void addPredictions(const lab::StepView& step);
    void addCommands(const lab::StepView& step);
    void addChecks(const lab::StepView& step);

    QVBoxLayout* m_column = nullptr;
    bool m_isCalm = false;
    QString m_shown; ///< everything in it, as one text: it is built anew only when that changes
};

} // namespace halab::app
