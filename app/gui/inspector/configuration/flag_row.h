#pragma once

#include "gui/inspector/configuration/draft.h"

#include <QWidget>

#include <optional>

class QBoxLayout;
class QLabel;
class QLineEdit;
class QToolButton;

namespace halab::app {

/// A row of FlagList for one flag value: the name, a value field, a note with the lab's value, and a remove button.
class FlagRow : public QWidget {
    Q_OBJECT

public:
    struct Known {
        QString value; ///< Applies if the flag is not set.
        QString about;
    };

    /// If `flag` has no name or is invalid, the name is editable too, with `names` as completions.
    FlagRow(const FlagText& flag, const QStringList& names, QWidget* parent);

    /// Returns the flag parsed from the fields. If the row is not set, it has at most a name.
    FlagText flag() const;
    /// Returns true if this row adds a flag to the command line.
    bool isGiven() const { return typed().has_value(); }
    /// Makes the flag count as set even if its value is empty, which can be meaningful.
    void setGiven(bool given) { m_isGiven = given; }
    /// Shows the default value as a placeholder and the description as a tooltip.
    void show(const Known& known);
    /// Sets the note on how the flag differs from the lab's, such as "was 5s" or "new". An empty note is hidden.
    void setNote(const QString& note);
    void arrange(int width);
    QLineEdit* nameField() const { return m_nameField; }
    QLineEdit* valueField() const { return m_value; }

Q_SIGNALS:
    void edited();
    void removed();
    void entered();

private:
    void makeNameField(const FlagText& flag, const QStringList& names);
    std::optional<FlagText> typed() const;
    void tidy();

    QBoxLayout* m_row = nullptr;
    /// The flag counts as set even if its value is empty.
    bool m_isGiven = false;
    FlagText m_first; ///< As passed to the constructor.
    QLabel* m_nameLabel = nullptr;
    QLineEdit* m_nameField = nullptr; ///< nullptr unless the name is editable.
    QLineEdit* m_value = nullptr;
    QLabel* m_note = nullptr;
    QToolButton* m_remove = nullptr;
};

} // namespace halab::app
