#pragma once

#include "export/documents/summary.h"

#include <QFrame>

#include <vector>

class QVBoxLayout;

namespace halab::app {

/// Shows the summary of an export above its files: what is lost, what is to be filled in, and the result of the trial.
class ExportSummaryView : public QFrame {
    Q_OBJECT

public:
    explicit ExportSummaryView(QWidget* parent = nullptr);

    void setLines(const std::vector<exports::ExportSummaryLine>& lines);
    /// Returns the shown sentences, one per line.
    QString text() const;

private:
    QVBoxLayout* m_column = nullptr;
};

} // namespace halab::app
