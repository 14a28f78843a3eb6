#pragma once

#include "export/documents/runbook.h"

#include <QWidget>

namespace halab::app {

/// Lists the values that an export still lacks, each with the way to supply it: a field of the settings, a command, or
/// a line of a file.
class MissingValueList : public QWidget {
    Q_OBJECT

public:
    explicit MissingValueList(QWidget* parent);

    void setValues(const std::vector<exports::MissingValue>& values);
    /// Returns true if the list shows a command that writes a secret file.
    bool hasCommands() const;

Q_SIGNALS:
    /// Emitted for a value that the settings can supply.
    void settingRequested(const halab::exports::MissingValue& value);
    void lineRequested(const halab::exports::ExportedLine& line);

private:
    struct Row {
        QString text;
        bool isFromReadme = false; ///< `text` is in English, like the README.
        QString button = {}; ///< Empty if there is none.
        bool isSetting = false; ///< The button leads to a setting, and not to a line.
        std::string command = {};

        bool operator==(const Row&) const = default;
    };

    static Row describeValue(const exports::MissingValue& value);
    QWidget* makeRow(const Row& row);

    std::vector<exports::MissingValue> m_values; ///< In the order of m_rows.
    std::vector<std::pair<Row, QWidget*>> m_rows;
};

} // namespace halab::app
