#include "gui/learn/report/card_collection.h"

#include "common/output/output_file.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/report/pdf_pages.h"
#include "gui/learn/report/takeaway_view.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QPushButton>
#include <QScrollArea>
#include <QTextDocument>
#include <QVBoxLayout>

namespace halab::app {

namespace {

QImage renderCard(const TakeawayCard& card)
{
    constexpr int layoutWidth = 1000, resolutionFactor = 2;
    TakeawayView view(card, sanitizeLine(card.labTitle), nullptr);
    view.setAttribute(Qt::WA_DontShowOnScreen);
    view.resize(layoutWidth, view.height());
    view.show();
    view.resize(layoutWidth, view.heightForWidth(layoutWidth));
    QImage image(view.size() * resolutionFactor, QImage::Format_RGB32);
    image.setDevicePixelRatio(resolutionFactor);
    image.fill(Qt::white);
    view.render(&image, {}, {}, QWidget::DrawChildren);
    return image;
}

} // namespace

QByteArray renderCardsAsPdf(const std::vector<TakeawayCard>& cards)
{
    const auto mode = Theme::instance().mode();
    Theme::instance().apply(Theme::Mode::Light);
    auto pdf = renderPdf(CardCollection::tr("My cards"), [&](QTextDocument& document, int width) {
        QString html;
        for (std::size_t i = 0; i < cards.size(); ++i) {
            const auto name = QStringLiteral("card%1").arg(i);
            document.addResource(QTextDocument::ImageResource, QUrl(name), renderCard(cards[i]));
            html += QStringLiteral("<p><img src=\"%1\" width=\"%2\"></p>").arg(name).arg(width);
        }
        return html;
    });
    Theme::instance().apply(mode);
    return pdf;
}

CardCollection::CardCollection(std::vector<TakeawayCard> cards, QWidget* parent)
    : QDialog(parent)
    , m_cards(std::move(cards))
{
    setObjectName(QStringLiteral("cardCollection"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("My cards"));
    auto* page = new QWidget;
    auto* list = new QVBoxLayout(page);
    for (const auto& card : m_cards)
        list->addWidget(new TakeawayView(card, sanitizeLine(card.labTitle), page));
    list->addStretch(1);
    auto* scroll = new QScrollArea(this);
    scroll->setAccessibleName(windowTitle());
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setWidget(page);
    auto* buttons = new QDialogButtonBox(this);
    auto* save = buttons->addButton(tr("Save as PDF…"), QDialogButtonBox::ActionRole);
    save->setObjectName(QStringLiteral("saveCards"));
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    connect(save, &QPushButton::clicked, this, &CardCollection::saveAsPdf);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto* column = new QVBoxLayout(this);
    column->addWidget(scroll);
    column->addWidget(buttons);
    resize(parent->window()->size() * 0.9);
}

void CardCollection::saveAsPdf()
{
    chooseNewFile(this,
        {.title = windowTitle(),
            .filters = tr("PDF (*.pdf)"),
            .initialPath = QDir::home().filePath(QStringLiteral("halab-cards.pdf"))},
        [this](const QString& path) {
            const auto status =
                writeOutputFile(path.toStdString(), OutputKind::Pdf, renderCardsAsPdf(m_cards).toStdString());
            if (status)
                deliverSavedFile(path);
            else
                showMessageBox(this, sanitizeText(status.error().toString()));
        });
}

} // namespace halab::app
