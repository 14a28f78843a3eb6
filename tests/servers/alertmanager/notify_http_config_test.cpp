// Who an integration is to its server: http_config's credentials, and tokens of OAuth 2.0.

#include "alertmanager/notify/receiver_files.h"
#include "alertmanager/notify_world.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::alertmanager;
using halab::test::notify::NotifyWorld;

namespace notify_http_config {

/// Made for this test, and used nowhere else.
constexpr char rsaKey[] =
    "-----BEGIN RSA PRIVATE KEY-----\n"
    "MIICXQIBAAKBgQDQ14/2G8RhRTy4+TafIcg2TYBx0v+c9JyWO+nTR/CQ2mQc5V7v\n"
    "jY0lj9+FuD90QKH/1qvaOGjcC3ouKJLt+LC4NwDqGtAqZVo9xpwj1hQ/ee5X8eyJ\n"
    "f6V3xbtgRixEHGolGnBFKe+kFgfS7fXav2Gyf6cO4h1y85j3y7s0F5BzDwIDAQAB\n"
    "AoGAOxo2OK0lB24jwClvJtvVoGCQkCXphw7G3dF42/1I/IWBvZfAJUVHA7FSzbIV\n"
    "6x17ez7ShcBfFJ7+5d8/ra8qu4QYkekijxm7VcI6XODr938/enzztWsrRHNNje0g\n"
    "nXjg3brUIYkFre1JCtpJXYqHH0ZilRranycq4vGtWJsrwUkCQQD8x2UHqn+8rKSX\n"
    "zx5eNsTXGh8W0Pm8h0ydaaAptFAFF72LjqFXnR7ix8OfQwBnPnpXBnc5nv+qPbPY\n"
    "RySlkUo7AkEA04DWsdTD7YGr0pU3HOSqHVe9ERLjaJ4Od6vhHjbLzswmfv8P+lx5\n"
    "ClphOOo0U3aMpvrXi5EuO/QWktDvbfYZPQJBAKXJhQqlGYg+Vuk2L32tQCav/Cnz\n"
    "v4eV2Xr4dtJDb6QXcPqh/lG/PC2SxUukHxSX1pdTJ0kEbjxSoay85F0u0FcCQQDM\n"
    "0dYX/L2IgazNj6cBmgeLxu3XXP1Q0M+d4JtvUQ1pxJX7IjJs96RX/FJudZAay5FG\n"
    "G2ElTYECmkxJ/YAAcvTZAkAnJv1Vgmlsr1YRY9P8oH/ELuWLMGcfz4ZgM7eCK0MI\n"
    "mBu8l91hr8lTVfEmjOcGuWKmUinv0A3JHW15MSokvqk0\n"
    "-----END RSA PRIVATE KEY-----\n";

/// What Alertmanager 0.33.1 posts with this key, for a token whose times and name are given.
constexpr char signedForm[] =
    "assertion=eyJhbGciOiJSUzM4NCIsImtpZCI6ImsiLCJ0eXAiOiJKV1QifQ.eyJhdWQiOiJodHRwOi8vMTI3LjAuMC4xOjE5MDg"
    "wL3QiLCJleHAiOjIsImlhdCI6MSwiaXNzIjoibWUiLCJqdGkiOiJqIiwibGlzdCI6WzEseyJhIjoxLjV9XSwic2NvcGUiOiJhIGI"
    "iLCJzdWIiOiJtZSIsInRlYW0iOiJcdTAwM2N3ZWJcdTAwM2UifQ.m7k_SwTxBaJJL6hFG5MDQjB-sLIs3qYKzJ8HluXPlDVG7cye"
    "nQvRbye7wdchlhIHCxezeAiSJZgzfpDnM1SxJFK3OamBlR16f5oLY_P2csunZ_nY94OPASKRDNBSZtt4bZBsajp6GH0mqXHpPmz4"
    "174h5WBxsNYx8cr_H3JTcJU&grant_type=urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer&scope=a+b&x"
    "=y";

} // namespace notify_http_config

class NotifyHttpConfigTest : public QObject {
    Q_OBJECT

    static std::string webhook(const std::string& http)
    {
        return "webhook_configs: [{url: 'http://service/x', http_config: {" + http + "}}]";
    }

private Q_SLOTS:
    void credentials_data()
    {
        QTest::addColumn<QString>("http");
        QTest::addColumn<QString>("header");
        QTest::newRow("none") << "follow_redirects: true" << "";
        QTest::newRow("basic") << "basic_auth: {username: u, password: p}" << "Basic dTpw";
        QTest::newRow("basic, file") << "basic_auth: {username: u, password_file: secret}" << "Basic dTpz";
        QTest::newRow("authorization") << "authorization: {type: Foo, credentials_file: secret}" << "Foo s";
        QTest::newRow("bearer") << "bearer_token: t" << "Bearer t";
    }
    void credentials()
    {
        QFETCH(QString, http);
        QFETCH(QString, header);
        NotifyWorld world(webhook(http.toStdString()), {{"secret", " s\n"}});
        QVERIFY(!world.send({NotifyWorld::alert("a")}).error);
        QCOMPARE(QString::fromStdString(world.requests.at(0).headers.value("Authorization")), header);
    }

    void aMissingFileIsTriedAgain()
    {
        NotifyWorld world(webhook("basic_auth: {username: u, password_file: /gone}"));
        const auto answer = world.send({NotifyWorld::alert("a")});
        QVERIFY(answer.retry && answer.error);
        QCOMPARE(answer.error->message,
            std::string("Post \"http://service/x\": unable to read basic auth password file /gone: open /gone: no such "
                        "file or directory"));
        QVERIFY(world.requests.empty());
    }

    /// The client in the header first; a server that refuses it is asked again with the client in the form.
    void aTokenIsFetchedAndKept()
    {
        NotifyWorld world(webhook("oauth2: {client_id: 'i d', client_secret: 's&', token_url: 'http://service/token', "
                                  "scopes: [a, b], endpoint_params: {x: y}}"));
        world.answers["/token"] = {.status = 200,
            .headers = {{"Content-Type", "application/json"}},
            .body = R"({"access_token":"T1","token_type":"bearer","expires_in":60})"};
        QVERIFY(!world.send({NotifyWorld::alert("a")}).error);
        QVERIFY(!world.send({NotifyWorld::alert("a")}).error);
        QCOMPARE(world.requests.size(), std::size_t{3});
        const auto& token = world.requests[0];
        QCOMPARE(token.body, std::string("grant_type=client_credentials&scope=a+b&x=y"));
        QCOMPARE(token.headers.value("Authorization"), std::string("Basic aStkOnMlMjY="));
        QCOMPARE(world.requests[1].headers.value("Authorization"), std::string("Bearer T1"));
        QCOMPARE(world.requests[2].path, std::string("/x"));

        // Ten seconds before its end it is not used any more.
        world.world->runUntil([] { return false; }, std::chrono::seconds{51});
        QVERIFY(!world.send({NotifyWorld::alert("a")}).error);
        QCOMPARE(world.requests.size(), std::size_t{5});
        QCOMPARE(world.requests[3].path, std::string("/token"));
    }

    void aRefusedTokenIsAskedForInBothWays()
    {
        NotifyWorld world(
            webhook("oauth2: {client_id: id, client_secret: secret, token_url: 'http://service/token'}"));
        world.answers["/token"] = {.status = 401, .headers = {}, .body = "no"};
        const auto answer = world.send({NotifyWorld::alert("a")});
        QVERIFY(answer.retry && answer.error);
        QCOMPARE(answer.error->message,
            std::string("Post \"http://service/x\": oauth2: cannot fetch token: 401 Unauthorized\nResponse: no"));
        QCOMPARE(world.requests.size(), std::size_t{2});
        QVERIFY(world.requests[0].headers.find("Authorization"));
        QVERIFY(!world.requests[1].headers.find("Authorization"));
        QCOMPARE(world.requests[1].body, std::string("client_id=id&client_secret=secret&grant_type=client_credentials"));
    }

    /// Since 0.28 the error that the server names stands alone.
    void aRefusalIsNamed()
    {
        NotifyWorld world(
            webhook("oauth2: {client_id: id, client_secret: secret, token_url: 'http://service/token'}"), {}, "0.28");
        world.answers["/token"] = {.status = 401,
            .headers = {{"Content-Type", "application/json"}},
            .body = R"({"error":"invalid_client","error_description":"who?"})"};
        const auto answer = world.send({NotifyWorld::alert("a")});
        QVERIFY(answer.retry && answer.error);
        QCOMPARE(answer.error->message, std::string(R"(Post "<redacted>": oauth2: "invalid_client" "who?")"));
    }

    void aSignedStatementIsWorthAToken()
    {
        NotifyWorld world(webhook("oauth2: {client_id: me, grant_type: 'urn:ietf:params:oauth:grant-type:jwt-bearer', "
                                  "token_url: 'http://service/token', client_certificate_key_file: key, "
                                  "client_certificate_key_id: k, signature_algorithm: RS384, scopes: [a, b], "
                                  "endpoint_params: {x: y}, audience: 'http://127.0.0.1:19080/t', "
                                  "claims: {iat: 1, exp: 2, jti: j, team: '<web>', list: [1, {a: 1.5}]}"
                                  "}"),
            {{"key", notify_http_config::rsaKey}}, "0.33");
        world.answers["/token"] = {.status = 200,
            .headers = {{"Content-Type", "application/json"}},
            .body = R"({"access_token":"T1","token_type":"bearer","expires_in":60})"};
        for (int i = 0; i < 2; ++i)
            QVERIFY(!world.send({NotifyWorld::alert("a")}).error);
        QCOMPARE(world.requests.size(), std::size_t{3}); // the second message has the token already
        QCOMPARE(world.requests[0].body, std::string(notify_http_config::signedForm));
        QVERIFY(!world.requests[0].headers.find("Authorization"));
        QCOMPARE(world.requests[2].headers.value("Authorization"), std::string("Bearer T1"));
    }

    void aStatementThatCannotBeSigned_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("complaint");
        QTest::newRow("no key") << "iss: x" << "invalid key: Key must be a PEM encoded PKCS1 or PKCS8 key";
        QTest::newRow("no file") << "client_certificate_key_file: /gone"
                                 << "unable to read oauth2 client secret: unable to read file /gone: open /gone: no such "
                                    "file or directory";
        QTest::newRow("another kind") << "client_certificate_key: '-----BEGIN EC PRIVATE KEY-----'"
                                      << "x509: failed to parse private key (use ParseECPrivateKey instead for this key "
                                         "format)";
        QTest::newRow("a keeper of secrets for the token's server")
            << "tls_config: {ca_ref: x}" << "unable to use CA cert: cannot use secret ref without manager";
    }
    void aStatementThatCannotBeSigned()
    {
        QFETCH(QString, key);
        QFETCH(QString, complaint);
        NotifyWorld world(webhook("oauth2: {client_id: me, grant_type: 'urn:ietf:params:oauth:grant-type:jwt-bearer', "
                                  "token_url: 'http://service/token', " +
                              key.toStdString() + "}"),
            {}, "0.33");
        const auto answer = world.send({NotifyWorld::alert("a")});
        QVERIFY(answer.retry && answer.error);
        QCOMPARE(QString::fromStdString(answer.error->message), "Post \"<redacted>\": " + complaint);
        QVERIFY(world.requests.empty());
    }

    /// A receiver that needs a keeper of secrets cannot be made: Alertmanager has none.
    void secretsOfAKeeperAreRefused_data()
    {
        QTest::addColumn<QString>("http");
        QTest::addColumn<QString>("what");
        QTest::newRow("password") << "basic_auth: {username: u, password_ref: p}" << "password";
        QTest::newRow("user") << "basic_auth: {username_ref: u, password: p}" << "username";
        QTest::newRow("credentials") << "authorization: {credentials_ref: p}" << "credentials";
        QTest::newRow("client") << "oauth2: {client_id: i, client_secret_ref: p, token_url: 'http://x/t'}" << "client secret";
        QTest::newRow("authority") << "basic_auth: {username_ref: u}, tls_config: {ca_ref: p}" << "CA cert";
        QTest::newRow("signature") << "oauth2: {client_id: i, grant_type: 'urn:ietf:params:oauth:grant-type:jwt-bearer', "
                                      "client_certificate_key_ref: p, token_url: 'http://x/t'}"
                                   << "client certificate";
    }
    void secretsOfAKeeperAreRefused()
    {
        QFETCH(QString, http);
        QFETCH(QString, what);
        const NotifyWorld world(webhook(http.toStdString()), {}, "0.33");
        const auto checked = checkReceiverFiles(world.sender.disk(), world.config.receivers.front(), defaultRelease());
        QVERIFY(!checked);
        QCOMPARE(QString::fromStdString(checked.error().message),
            "unable to use " + what + ": cannot use secret ref without manager");
    }

    void redirectsAreFollowedUnlessRefused()
    {
        const http::Response away{.status = 307, .headers = {{"Location", "/y"}}, .body = {}};
        NotifyWorld follows(webhook("follow_redirects: true"));
        follows.answers["/x"] = away;
        QVERIFY(!follows.send({NotifyWorld::alert("a")}).error);
        QCOMPARE(follows.requests.size(), std::size_t{2});
        QCOMPARE(follows.requests[1].method + " " + follows.requests[1].path, std::string("POST /y"));
        QCOMPARE(follows.requests[1].headers.value("Referer"), std::string("http://service/x"));
        QCOMPARE(follows.requests[1].body, follows.requests[0].body);

        NotifyWorld stays(webhook("follow_redirects: false"));
        stays.answers["/x"] = away;
        const auto answer = stays.send({NotifyWorld::alert("a")});
        QVERIFY(answer.error && !answer.retry);
        QCOMPARE(stays.requests.size(), std::size_t{1});
    }

    /// A plain request goes to the proxy whole.
    void aProxyTakesTheWholeUrl()
    {
        NotifyWorld world("webhook_configs: [{url: 'http://elsewhere/x', http_config: {proxy_url: 'http://service'}}]");
        QVERIFY(!world.send({NotifyWorld::alert("a")}).error);
        QCOMPARE(world.requests.size(), std::size_t{1});
        QCOMPARE(world.requests[0].headers.value("Host"), std::string("elsewhere"));
    }

    /// Since 0.28 the environment may name it; the node has one of its own.
    void aProxyOfTheEnvironment()
    {
        NotifyWorld world("webhook_configs: [{url: 'http://elsewhere/x', http_config: {proxy_from_environment: true}}]",
            {}, "0.28", {.http = "http://service", .https = {}, .noProxy = {}});
        QVERIFY(!world.send({NotifyWorld::alert("a")}).error);
        QCOMPARE(world.requests.size(), std::size_t{1});
        QCOMPARE(world.requests[0].headers.value("Host"), std::string("elsewhere"));
    }
};

HALAB_TEST(NotifyHttpConfigTest, "notify_http_config")
#include "notify_http_config_test.moc"
