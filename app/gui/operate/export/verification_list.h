#pragma once

#include "export/target.h"

#include <QWidget>

namespace halab::app {

/// Lists the steps that install or verify an exported deployment: what each does, and its command.
class VerificationList : public QWidget {
    Q_OBJECT

public:
    explicit VerificationList(QWidget* parent = nullptr);

    /// Shows `steps` of the runbook of `exported`. Keeps the widgets of the steps that have not changed.
    void setSteps(const exports::ExportResult& exported, const std::vector<exports::RunbookStep>& steps);

private:
    struct Row {
        std::string machines; ///< Empty if the step runs where the one before it does.
        std::string description, command;

        bool operator==(const Row&) const = default;
    };

    QWidget* makeRow(const Row& row);

    std::vector<std::pair<Row, QWidget*>> m_rows;
};

} // namespace halab::app
