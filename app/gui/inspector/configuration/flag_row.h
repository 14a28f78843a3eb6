#pragma once

#include "gui/inspector/configuration/node_config_draft.h"

#include <QWidget>

#include <optional>

class QBoxLayout;
class QLabel;
class QLineEdit;

namespace halab::app {

/// A row of FlagList for one flag value: the name, a value field, a note with the lab's value, and a remove button.
class FlagRow : public QWidget {
    Q_OBJECT

public:
    struct FlagInfo {
        QString defaultValue; ///< The value that applies if the flag is not set.
        QString description;
    };

    /// Creates a row for editing the value of `flag`. If the flag is unnamed or invalid, its name is editable too, with
    /// `names` as completions.
    FlagRow(const FlagText& flag, const QStringList& names, QWidget* parent);

    /// Returns the flag parsed from the fields. If isSet() is false, the value is empty and the name may be empty too.
    FlagText flag() const;
    /// Returns true if this row adds a flag to the command line.
    bool isSet() const { return parseFields().has_value(); }
    /// Makes the flag count as set even if its value is empty, which can be meaningful.
    void setExplicit(bool isExplicit) { m_isExplicit = isExplicit; }
    /// Shows the default value as a placeholder and the description as a tooltip.
    void showInfo(const FlagInfo& info);
    /// Sets the note on how the flag differs from the lab's, such as "was 5s" or "new". An empty note is hidden.
    void setNote(const QString& note);
    void layoutForWidth(int width);
    QLineEdit* nameField() const { return m_nameField; }
    QLineEdit* valueField() const { return m_valueField; }

Q_SIGNALS:
    void edited();
    void removeRequested();

private:
    void makeNameField(const FlagText& flag, const QStringList& names);
    std::optional<FlagText> parseFields() const;
    void normalizeFields();

    QBoxLayout* m_layout = nullptr;
    /// If true, the row adds its flag to the command line even when the value field is empty.
    bool m_isExplicit = false;
    FlagText m_initialFlag; ///< The flag's name and value before any edit, as passed to the constructor.
    QLabel* m_nameLabel = nullptr;
    QLineEdit* m_nameField = nullptr; ///< The input field for the flag's name, or nullptr if the name is not editable.
    QLineEdit* m_valueField = nullptr;
    QLabel* m_note = nullptr;
};

} // namespace halab::app
