#pragma once

// The table "If this fails" of a verdict, for the side panel, the export page and the page of a pair.

#include "drill/cluster_verdict.h"

#include <QWidget>

class QGridLayout;

namespace halab::app {

/// Returns the value of a label's property "role" that has the colour of `tone`.
QString roleOfTone(drill::VerdictTone tone);

class VerdictRows : public QWidget {
    Q_OBJECT

public:
    explicit VerdictRows(QWidget* parent);

    /// With `today`, the table compares that verdict with `verdict`, which is then that of a pair.
    void setRows(const drill::ClusterVerdict& verdict, const drill::ClusterVerdict* today = nullptr);

private:
    void setCell(int row, int column, const QString& text, const QString& role);

    QGridLayout* m_grid;
};

} // namespace halab::app
