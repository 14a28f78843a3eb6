#pragma once

// A card that shows one lint finding: its severity, location, message and suggested fix, with buttons to apply the fix
// and to open the file.

#include "check/finding.h"

#include <QFrame>

class QAbstractButton;
class QPushButton;

namespace halab::app {

class FindingHead;
class WrapLabel;

class FindingCard : public QFrame {
    Q_OBJECT

public:
    enum class Look {
        Folding, ///< for lists: shows only the header until a click, Enter or an arrow key expands it
        Note, ///< next to the affected line: always expanded, and omits the location
    };

    explicit FindingCard(const deploy::lint::Finding& finding, Look look = Look::Folding, QWidget* parent = nullptr);

    const deploy::lint::Finding& finding() const { return m_finding; }
    /// Sets the position that screen readers announce, such as "1 of 4".
    void setNumber(int number, int count);
    /// Sets the source lines that the finding refers to.
    void setExcerpt(const QString& lines);
    void setOpen(bool open);
    bool isOpen() const { return m_isOpen; }
    /// Marks the finding as fixed, which shows a check mark and hides the repair button.
    void setMended(bool mended);
    bool isMended() const { return m_isMended; }

    QAbstractButton* head() const;
    /// Returns nullptr if the finding has no automatic repair.
    QPushButton* mendButton() const { return m_mend; }
    /// Returns the "Show the file" button. It is hidden by default; an owner that can open the file shows it.
    QPushButton* fileButton() const { return m_file; }

Q_SIGNALS:
    void openChanged(bool open);
    void mendWanted();
    void fileWanted();
    void hovered(bool isOver);

protected:
    void enterEvent(QEnterEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    /// Updates the header, accessible name and card style from the current state.
    void tell();
    void applyTheme();

    deploy::lint::Finding m_finding;
    Look m_look;
    bool m_isOpen = false, m_isMended = false;
    QString m_number;
    FindingHead* m_head = nullptr;
    QWidget* m_more = nullptr; ///< the part that is hidden while collapsed
    WrapLabel* m_excerpt = nullptr;
    WrapLabel* m_fix = nullptr;
    QPushButton* m_mend = nullptr;
    QPushButton* m_file = nullptr;
};

/// Returns the translation of "error", "warning" or "hint".
QString severityText(deploy::lint::Severity severity);
/// Returns the name of the theme's semantic colour for a severity.
QString severityMeaning(deploy::lint::Severity severity);
/// Formats a location, for example "conf/prometheus.yml, line 9".
QString placeText(const deploy::Place& place);

} // namespace halab::app
