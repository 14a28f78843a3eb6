#pragma once

// What the linter says to a place in a file, for people: its weight, where it stands, what is wrong, what helps, and
// the buttons that do it.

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
        Folding, ///< in a list: a click, Enter or an arrow unfolds all but the first lines
        Note, ///< beside the line that it is about: open, and without its place
    };

    explicit FindingCard(const deploy::lint::Finding& finding, Look look = Look::Folding, QWidget* parent = nullptr);

    const deploy::lint::Finding& finding() const { return m_finding; }
    /// Where it stands in its list: "1 of 4", for who hears it.
    void setNumber(int number, int count);
    /// The lines of the file that it is about.
    void setExcerpt(const QString& lines);
    void setOpen(bool open);
    bool isOpen() const { return m_isOpen; }
    /// It is done: a tick, and no buttons.
    void setMended(bool mended);
    bool isMended() const { return m_isMended; }

    QAbstractButton* head() const;
    /// Where the repair is certain; null otherwise.
    QPushButton* mendButton() const { return m_mend; }
    /// Hidden until somebody can show the file.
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
    void tell();
    void applyTheme();

    deploy::lint::Finding m_finding;
    Look m_look;
    bool m_isOpen = false, m_isMended = false;
    QString m_number;
    FindingHead* m_head = nullptr;
    QWidget* m_more = nullptr; ///< what is folded away
    WrapLabel* m_excerpt = nullptr;
    WrapLabel* m_fix = nullptr;
    QPushButton* m_mend = nullptr;
    QPushButton* m_file = nullptr;
};

/// "error", "warning" or "hint", in the window's words.
QString severityText(deploy::lint::Severity severity);
/// Its colour, by the name of a meaning (Theme::meaning).
QString severityMeaning(deploy::lint::Severity severity);
/// "conf/prometheus.yml, line 9"
QString placeText(const deploy::Place& place);

} // namespace halab::app
