#pragma once

#include "export/target.h"

#include <QScrollArea>

class QGridLayout;
class QPushButton;

namespace halab::app {

/// Lists the shell commands that install and verify an exported deployment, each next to its expected result.
class VerificationList : public QScrollArea {
    Q_OBJECT

public:
    explicit VerificationList(QWidget* parent = nullptr);
    void show(const exports::ExportResult& exported);
    /// Returns all commands, one per line.
    QString text() const { return m_text; }

private:
    QWidget* m_rows = nullptr;
    QGridLayout* m_grid = nullptr;
    QPushButton* m_copyButton = nullptr;
    QString m_text;
};

} // namespace halab::app
