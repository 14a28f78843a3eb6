#pragma once

// Copy a link: what it is to lead to, all that it contains, and where the page is.

#include "gui/operate/sharing/link_work.h"
#include "share/link_maker.h"

#include <QDialog>
#include <QStringList>

#include <optional>
#include <utility>
#include <vector>

class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace halab::app {

class ComboBox;
class WrapLabel;

struct LinkOffers {
    std::vector<std::pair<QString, links::Link>> drafts; ///< with what each is called
    int chosen = 0;
    QString lack = {}; ///< why something is not among them
};

class LinkDialog : public QDialog {
    Q_OBJECT

public:
    /// There is at least one draft.
    LinkDialog(LinkOffers offers, const QString& labsFolder, QWidget* window);

    /// With the page's address, if there is one. Empty until it is made.
    QString text() const;

private:
    QWidget* makeBody();
    QWidget* makeButtons();
    void make();
    void take(const Result<links::MadeLink>& made);
    void showLink();
    QString address() const;
    QString sizeText() const;
    void copy(const QString& text);
    void save();

    LinkOffers m_offers;
    std::string m_labsFolder;
    LinkWork m_work;
    std::optional<links::MadeLink> m_made;
    QStringList m_texts; ///< of m_parts

    ComboBox* m_kinds = nullptr;
    ComboBox* m_parts = nullptr;
    QPlainTextEdit* m_text = nullptr;
    WrapLabel* m_remains = nullptr;
    QLineEdit* m_address = nullptr;
    QLineEdit* m_link = nullptr;
    WrapLabel* m_state = nullptr;
    QPushButton* m_copy = nullptr;
    QPushButton* m_frame = nullptr;
    QPushButton* m_save = nullptr;
};

} // namespace halab::app
