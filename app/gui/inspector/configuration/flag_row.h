#pragma once

#include "gui/inspector/configuration/draft.h"

#include <QWidget>

#include <optional>

class QBoxLayout;
class QLabel;
class QLineEdit;
class QToolButton;

namespace halab::app {

/// One flag with one value: its name, a field, what the lab gave it, and a way to take it out.
class FlagRow : public QWidget {
    Q_OBJECT

public:
    struct Known {
        QString value; ///< without the flag
        QString about;
    };

    /// A flag without a name, or one that was refused, has a field for its name, too; `names` are offered there.
    FlagRow(const FlagText& flag, const QStringList& names, QWidget* parent);

    /// What is typed (typed_flag.h). Of a row that is not given, the name at most.
    FlagText flag() const;
    bool isGiven() const { return typed().has_value(); }
    /// It is given, also without a value: an empty one may mean something.
    void setGiven(bool given) { m_isGiven = given; }
    void show(const Known& known);
    /// "was 5s", "new"; empty where nothing differs.
    void setNote(const QString& note);
    void arrange(int width);
    QLineEdit* nameField() const { return m_nameField; }
    QLineEdit* valueField() const { return m_value; }

Q_SIGNALS:
    void edited();
    void removed();
    void entered(); ///< Enter in a field

private:
    void makeNameField(const FlagText& flag, const QStringList& names);
    std::optional<FlagText> typed() const;
    void tidy();

    QBoxLayout* m_row = nullptr;
    bool m_isGiven = false;
    FlagText m_first; ///< with which it was made
    QLabel* m_nameLabel = nullptr;
    QLineEdit* m_nameField = nullptr; ///< of a new flag
    QLineEdit* m_value = nullptr;
    QLabel* m_note = nullptr;
    QToolButton* m_remove = nullptr;
};

} // namespace halab::app
