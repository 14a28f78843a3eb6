#pragma once

// The part of the export page that it opens with: the summary, the values to fill in, and the commands to run.

#include "export/target.h"

#include <QScrollArea>

namespace halab::app {

class ExportSummaryView;
class MissingValueList;
class VerificationList;
class WrapLabel;

class ExportOverview : public QScrollArea {
    Q_OBJECT

public:
    explicit ExportOverview(QWidget* parent);

    /// Shows what to do with `exported`. Shows only the summary if it has no files.
    void setExport(const exports::ExportResult& exported);
    /// Names the folder in which to run the commands. An empty `folder` means that these files are not saved there.
    void setSavedFolder(const QString& folder);

    ExportSummaryView* summary() const { return m_summary; }
    MissingValueList* missingValues() const { return m_values; }

private:
    void updateTabOrder();

    ExportSummaryView* m_summary = nullptr;
    QWidget *m_valuesSection = nullptr, *m_installSection = nullptr, *m_verifySection = nullptr;
    WrapLabel *m_valuesTitle = nullptr, *m_secretsHint = nullptr, *m_folderLabel = nullptr, *m_prerequisites = nullptr;
    MissingValueList* m_values = nullptr;
    VerificationList *m_installation = nullptr, *m_verification = nullptr;
};

} // namespace halab::app
