#pragma once

#include "export/documents/summary.h"

#include <QFrame>

#include <vector>

class QVBoxLayout;

namespace halab::app {

class VerdictView;

/// Shows the summary of an export at the top of its overview: its verdict, and what it keeps or loses.
class ExportSummaryView : public QFrame {
    Q_OBJECT

public:
    explicit ExportSummaryView(QWidget* parent = nullptr);

    /// `isTried` is false while the trial of `exported` is still to come.
    void setExport(const exports::ExportResult& exported, bool isTried);
    /// Shows why there is no export, or not yet.
    void setMessage(const std::string& text, exports::ExportSummaryLine::Tone tone);
    /// Returns the shown sentences, one per line.
    QString text() const;

private:
    void setLines(const std::vector<exports::ExportSummaryLine>& lines);

    QVBoxLayout* m_column = nullptr;
    VerdictView* m_verdict = nullptr;
};

} // namespace halab::app
